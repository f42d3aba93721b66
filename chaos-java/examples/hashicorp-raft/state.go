package main

import (
	"encoding/json"
	"io"
	"net/http"
	"sync"

	"github.com/hashicorp/raft"
)

// A command is a client's request, as the Raft log stores it.
type command struct {
	Method, Key, Value string
}

type response struct {
	status int
	body   string
}

// The stateMachine lives in memory. Raft rebuilds it from a snapshot and the log at each start.
type stateMachine struct {
	mutex  sync.Mutex
	values map[string]string
}

func (s *stateMachine) Apply(entry *raft.Log) interface{} {
	var c command
	check(json.Unmarshal(entry.Data, &c))
	return s.execute(c)
}

func (s *stateMachine) execute(c command) response {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	switch c.Method {
	case http.MethodGet:
		if value, exists := s.values[c.Key]; exists {
			return response{http.StatusOK, value}
		}
		return response{http.StatusNotFound, ""}
	case http.MethodPut:
		s.values[c.Key] = c.Value
	case http.MethodPost:
		s.values[c.Key] += c.Value
	case http.MethodDelete:
		delete(s.values, c.Key)
	default:
		return response{http.StatusMethodNotAllowed, "use GET, PUT, POST or DELETE"}
	}
	return response{http.StatusNoContent, ""}
}

// Snapshot copies the state at once, because Raft applies further entries during Persist.
func (s *stateMachine) Snapshot() (raft.FSMSnapshot, error) {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	encoded, err := json.Marshal(s.values)
	return snapshot(encoded), err
}

func (s *stateMachine) Restore(source io.ReadCloser) error {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	values := map[string]string{}
	if bug == restoreMerges {
		values = s.values // The decoder keeps a map's keys, including those deleted meanwhile.
	}
	if err := json.NewDecoder(source).Decode(&values); err != nil {
		return err
	}
	s.values = values
	return nil
}

type snapshot []byte

func (s snapshot) Persist(sink raft.SnapshotSink) error {
	if _, err := sink.Write(s); err != nil {
		sink.Cancel()
		return err
	}
	return sink.Close()
}

func (s snapshot) Release() {}
