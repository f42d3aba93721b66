package main

import (
	"errors"

	"github.com/hashicorp/raft"
)

// The transport works around an endless loop in hashicorp/raft 1.1.2.
//
// A follower that has installed a snapshot lacks the log entry at the snapshot's index. Once it has
// later entries, it rejects every AppendEntries request that continues from that index. The leader
// then sends its snapshot again, which changes nothing.
type transport struct {
	*raft.NetworkTransport
	logs      raft.LogStore
	snapshots raft.SnapshotStore
	requests  chan raft.RPC
}

func newTransport(
	tcp *raft.NetworkTransport, logs raft.LogStore, snapshots raft.SnapshotStore,
) *transport {
	t := &transport{tcp, logs, snapshots, make(chan raft.RPC)}
	go func() {
		for rpc := range tcp.Consumer() {
			if r, ok := rpc.Command.(*raft.AppendEntriesRequest); ok && t.continuesSnapshot(r) {
				r.PrevLogEntry = 0 // The library then skips the check that has just passed.
			}
			t.requests <- rpc
		}
	}()
	return t
}

func (t *transport) Consumer() <-chan raft.RPC {
	return t.requests
}

// SetHeartbeatHandler declines the optional fast path, on which a heartbeat can change the term
// while the library's main loop handles another request.
func (t *transport) SetHeartbeatHandler(func(raft.RPC)) {}

func (t *transport) continuesSnapshot(r *raft.AppendEntriesRequest) bool {
	index := r.PrevLogEntry
	if index == 0 || !errors.Is(t.logs.GetLog(index, &raft.Log{}), raft.ErrLogNotFound) {
		return false
	}
	newest, err := t.snapshots.List()
	if err != nil || len(newest) == 0 {
		return false
	}
	return newest[0].Index == index && newest[0].Term == r.PrevLogTerm
}
