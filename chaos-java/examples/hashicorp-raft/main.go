// A key-value store on hashicorp/raft, with typical mistakes that the variable BUG enables.
// README.md shows how to test it.
package main

import (
	"errors"
	"fmt"
	"log"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/hashicorp/raft"
	raftboltdb "github.com/hashicorp/raft-boltdb"
)

const (
	httpPort = "8080"
	raftPort = "8081"

	// A follower that misses more entries than this may need a snapshot.
	trailingEntries = 64
)

const (
	readFromMemory  = "read-from-memory"
	noFsync         = "no-fsync"
	rejectUncertain = "reject-uncertain"
	retryForward    = "retry-forward"
	restoreMerges   = "restore-merges"
)

var (
	bugs = []string{readFromMemory, noFsync, rejectUncertain, retryForward, restoreMerges}
	bug  = os.Getenv("BUG")
)

func main() {
	if len(os.Args) == 2 && os.Args[1] == "--bugs" {
		fmt.Println(strings.Join(bugs, "\n"))
		return
	}
	checkBug()
	ip := variable("LAB_IP")
	state := &stateMachine{values: map[string]string{}}
	node := startRaft(ip, variable("LAB_DATA"), state)
	bootstrap(node, strings.Split(variable("LAB_IPS"), ","))
	go logElections(node)
	log.Fatal(http.ListenAndServe(net.JoinHostPort(ip, httpPort), newServer(node, state)))
}

// Short timeouts and frequent snapshots let a one-minute test reach code that rarely runs.
func raftConfig(ip string) *raft.Config {
	config := raft.DefaultConfig()
	config.LocalID = raft.ServerID(ip)
	config.LogLevel = "INFO"
	config.HeartbeatTimeout = 200 * time.Millisecond
	config.ElectionTimeout = 200 * time.Millisecond
	config.LeaderLeaseTimeout = 200 * time.Millisecond
	config.SnapshotInterval = 250 * time.Millisecond
	config.SnapshotThreshold = 32
	config.TrailingLogs = trailingEntries
	// An installed snapshot leaves obsolete entries before a gap in the log. A batch of this size
	// always reaches the gap, so a leader sends its snapshot instead of those entries.
	config.MaxAppendEntries = 1024
	return config
}

func startRaft(ip, directory string, state raft.FSM) *raft.Raft {
	logs, err := raftboltdb.New(raftboltdb.Options{
		Path:   filepath.Join(directory, "raft.db"),
		NoSync: bug == noFsync,
	})
	check(err)
	snapshots, err := raft.NewFileSnapshotStore(directory, 2, os.Stderr)
	check(err)
	syncDirectory(directory)
	address := net.JoinHostPort(ip, raftPort)
	tcp, err := raft.NewTCPTransport(address, nil, 2, 500*time.Millisecond, os.Stderr)
	check(err)
	peers := newTransport(tcp, logs, snapshots)
	node, err := raft.NewRaft(raftConfig(ip), state, logs, logs, snapshots, peers)
	check(err)
	return node
}

// All nodes bootstrap with the same members, so none has to join. A restarted node keeps its state.
func bootstrap(node *raft.Raft, ips []string) {
	var members raft.Configuration
	for _, ip := range ips {
		members.Servers = append(members.Servers, raft.Server{
			ID:      raft.ServerID(ip),
			Address: raft.ServerAddress(net.JoinHostPort(ip, raftPort)),
		})
	}
	if err := node.BootstrapCluster(members).Error(); !errors.Is(err, raft.ErrCantBootstrap) {
		check(err)
	}
}

// Neither store makes its own directory entry durable.
func syncDirectory(path string) {
	directory, err := os.Open(path)
	check(err)
	check(directory.Sync())
	check(directory.Close())
}

func logElections(node *raft.Raft) {
	for leads := range node.LeaderCh() {
		if leads {
			log.Printf("this node leads in term %s", node.Stats()["term"])
		}
	}
}

func checkBug() {
	for _, known := range append([]string{"", "none"}, bugs...) {
		if bug == known {
			return
		}
	}
	log.Fatalf("BUG=%s is unknown; choose one of %s", bug, strings.Join(bugs, ", "))
}

func variable(name string) string {
	value := os.Getenv(name)
	if value == "" {
		log.Fatalf("%s is not set; start this store with ./ariadne test --target", name)
	}
	return value
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
