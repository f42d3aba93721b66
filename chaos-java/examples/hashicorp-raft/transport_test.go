package main

import (
	"io"
	"testing"
	"time"

	"github.com/hashicorp/raft"
)

func TestFollowerAcceptsOnlyEntriesThatContinueItsSnapshot(t *testing.T) {
	logs, snapshots := raft.NewInmemStore(), raft.NewInmemSnapshotStore()
	tcp, err := raft.NewTCPTransport("127.0.0.1:0", nil, 1, time.Minute, io.Discard)
	check(err)
	sink, err := snapshots.Create(1, 10, 2, raft.Configuration{}, 1, tcp)
	check(err)
	check(snapshot("{}").Persist(sink))
	check(logs.StoreLog(&raft.Log{Index: 11, Term: 2, Type: raft.LogNoop}))
	peers := newTransport(tcp, logs, snapshots)
	node, err := raft.NewRaft(raftConfig("n1"), &stateMachine{}, logs, logs, snapshots, peers)
	check(err)
	defer node.Shutdown()

	for _, c := range []struct {
		index, term uint64
		accepted    bool
	}{{10, 1, false}, {12, 2, false}, {10, 2, true}} {
		request := raft.AppendEntriesRequest{
			RPCHeader:    raft.RPCHeader{ProtocolVersion: raft.ProtocolVersionMax},
			Term:         3,
			PrevLogEntry: c.index,
			PrevLogTerm:  c.term,
			Entries:      []*raft.Log{{Index: c.index + 1, Term: 3, Type: raft.LogNoop}},
		}
		var reply raft.AppendEntriesResponse
		check(tcp.AppendEntries("n1", tcp.LocalAddr(), &request, &reply))
		if reply.Success != c.accepted {
			t.Errorf("after index %d of term %d: accepted is %v", c.index, c.term, reply.Success)
		}
	}
}
