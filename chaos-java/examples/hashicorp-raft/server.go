package main

import (
	"encoding/json"
	"errors"
	"io"
	"net"
	"net/http"
	"net/url"
	"strings"
	"time"

	"github.com/hashicorp/raft"
)

const (
	// A rejected request will never take effect. An uncertain one may, even much later.
	statusRejected  = http.StatusTooManyRequests
	statusUncertain = http.StatusServiceUnavailable

	requestTimeout = 500 * time.Millisecond
	maxValueBytes  = 1 << 20

	// This keeps a deposed leader's uncommitted entries within reach of its successor's log.
	maxProposals = trailingEntries / 2
)

// The server answers HTTP requests. A follower forwards them to the leader.
type server struct {
	node      *raft.Raft
	state     *stateMachine
	client    *http.Client
	proposals chan struct{}
}

func newServer(node *raft.Raft, state *stateMachine) *server {
	client := &http.Client{
		Timeout:   requestTimeout,
		Transport: &http.Transport{MaxIdleConnsPerHost: maxProposals},
	}
	return &server{node, state, client, make(chan struct{}, maxProposals)}
}

func (s *server) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	value, err := io.ReadAll(http.MaxBytesReader(w, r.Body, maxValueBytes))
	if err != nil {
		http.Error(w, err.Error(), http.StatusBadRequest)
		return
	}
	result := s.route(command{r.Method, r.URL.Path, string(value)}, r.URL.Query())
	w.WriteHeader(result.status)
	io.WriteString(w, result.body)
}

func (s *server) route(c command, query url.Values) response {
	isRead := c.Method == http.MethodGet
	leads := s.node.State() == raft.Leader
	switch {
	case isRead && query.Has("local"):
		return s.state.execute(c)
	case isRead && leads && bug == readFromMemory:
		return s.state.execute(c)
	case leads || query.Has("forwarded"):
		return s.propose(c)
	}
	result := s.forward(c)
	if result.status == statusUncertain && bug == retryForward {
		return s.retry(c, result)
	}
	return result
}

// Reads go through the log too, which is the simplest way to make them linearizable.
func (s *server) propose(c command) response {
	select {
	case s.proposals <- struct{}{}:
		defer func() { <-s.proposals }()
	default:
		return response{statusRejected, "too many requests are in flight"}
	}
	encoded, err := json.Marshal(c)
	check(err)
	future := s.node.Apply(encoded, requestTimeout)
	switch err := future.Error(); {
	case err == nil:
		return future.Response().(response)
	case errors.Is(err, raft.ErrNotLeader) || bug == rejectUncertain:
		return response{statusRejected, err.Error()}
	default: // After ErrLeadershipLost, the next leader may still commit the entry.
		return response{statusUncertain, err.Error()}
	}
}

func (s *server) forward(c command) response {
	ip, _, err := net.SplitHostPort(string(s.node.Leader()))
	if err != nil {
		return response{statusRejected, "no leader is known"}
	}
	host := net.JoinHostPort(ip, httpPort)
	target := url.URL{Scheme: "http", Host: host, Path: c.Key, RawQuery: "forwarded"}
	request, err := http.NewRequest(c.Method, target.String(), strings.NewReader(c.Value))
	if err != nil {
		return response{http.StatusBadRequest, err.Error()}
	}
	reply, err := s.client.Do(request)
	if err != nil {
		return response{statusUncertain, err.Error()}
	}
	defer reply.Body.Close()
	body, err := io.ReadAll(reply.Body)
	if err != nil {
		return response{statusUncertain, err.Error()}
	}
	return response{reply.StatusCode, string(body)}
}

// A retry is a bug here: it would be safe only if the state machine recognized duplicates.
func (s *server) retry(c command, uncertain response) response {
	for attempt := 0; attempt < 5; attempt++ {
		time.Sleep(200 * time.Millisecond)
		result := s.forward(c)
		if result.status != statusRejected && result.status != statusUncertain {
			return result
		}
	}
	return uncertain
}
