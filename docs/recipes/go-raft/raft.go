// A small Raft over net/rpc, with one bug. Reads go through the log, too.
package main

import (
	"encoding/json"
	"fmt"
	"math/rand"
	"net"
	"net/rpc"
	"os"
	"slices"
	"sync"
	"time"
)

const electionTimeout = 300 * time.Millisecond

type Command struct{ Method, Key, Value string }

type Entry struct {
	Term    int
	Command Command
}

type VoteArgs struct{ Term, CandidateID, LastLogIndex, LastLogTerm int }

type VoteReply struct {
	Term        int
	VoteGranted bool
}

type AppendArgs struct {
	Term, LeaderID, PrevLogIndex, PrevLogTerm, LeaderCommit int
	Entries                                                 []Entry
}

type AppendReply struct {
	Term    int
	Success bool
}

// Raft keeps its exported fields on the disk. Log[0] is a placeholder, so that indexes begin at 1.
type Raft struct {
	Term, VotedFor int
	Log            []Entry

	mu          sync.Mutex
	id, commit  int
	leads       bool
	deadline    time.Time
	next, match [4]int
	data        map[string]string
	waiting     map[int]chan string
}

func NewRaft(id int) *Raft {
	r := &Raft{id: id, Log: make([]Entry, 1), data: map[string]string{}}
	if saved, err := os.ReadFile(fmt.Sprintf("raft-%d.json", id)); err == nil {
		check(json.Unmarshal(saved, r))
	}
	r.postponeElection()
	return r
}

func (r *Raft) Run() {
	for range time.Tick(electionTimeout / 5) {
		r.mu.Lock()
		if r.leads {
			r.eachPeer(r.replicate)
		} else if time.Now().After(r.deadline) {
			r.campaign()
		}
		r.mu.Unlock()
	}
}

// Submit returns the value of the key after the command, or false if the outcome is unknown.
func (r *Raft) Submit(command Command) (string, bool) {
	done := make(chan string, 1)
	r.mu.Lock()
	if !r.leads {
		r.mu.Unlock()
		return "", false
	}
	r.waiting[len(r.Log)] = done
	r.Log = append(r.Log, Entry{r.Term, command})
	r.save()
	r.mu.Unlock()
	select {
	case value := <-done:
		return value, true
	case <-time.After(electionTimeout):
		return "", false
	}
}

func (r *Raft) RequestVote(args VoteArgs, reply *VoteReply) error {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.seeTerm(args.Term)
	isUpToDate := args.LastLogTerm >= r.Log[len(r.Log)-1].Term
	if args.Term == r.Term && isUpToDate && (r.VotedFor == 0 || r.VotedFor == args.CandidateID) {
		r.VotedFor, reply.VoteGranted = args.CandidateID, true
		r.save()
		r.postponeElection()
	}
	reply.Term = r.Term
	return nil
}

func (r *Raft) AppendEntries(args AppendArgs, reply *AppendReply) error {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.seeTerm(args.Term)
	if reply.Term = r.Term; args.Term < r.Term {
		return nil
	}
	r.postponeElection()
	if args.PrevLogIndex >= len(r.Log) || r.Log[args.PrevLogIndex].Term != args.PrevLogTerm {
		return nil
	}
	for i, entry := range args.Entries {
		if index := args.PrevLogIndex + 1 + i; index == len(r.Log) || r.Log[index].Term != entry.Term {
			r.Log = append(r.Log[:index], args.Entries[i:]...)
			r.save()
			break
		}
	}
	r.commitUpTo(min(args.LeaderCommit, args.PrevLogIndex+len(args.Entries)))
	reply.Success = true
	return nil
}

func (r *Raft) campaign() {
	r.Term, r.VotedFor = r.Term+1, r.id
	r.save()
	r.postponeElection()
	args := VoteArgs{r.Term, r.id, len(r.Log) - 1, r.Log[len(r.Log)-1].Term}
	r.eachPeer(func(peer int) {
		var reply VoteReply
		if !r.call(peer, "Raft.RequestVote", args, &reply) {
			return
		}
		// With its own vote, one more is a majority of three.
		if r.seeTerm(reply.Term); reply.VoteGranted && r.Term == args.Term && !r.leads {
			r.leads, r.waiting, r.match = true, map[int]chan string{}, [4]int{}
			r.next = [4]int{0, len(r.Log), len(r.Log), len(r.Log)}
		}
	})
}

func (r *Raft) replicate(peer int) {
	if !r.leads {
		return
	}
	prev := r.next[peer] - 1
	args := AppendArgs{r.Term, r.id, prev, r.Log[prev].Term, r.commit, slices.Clone(r.Log[prev+1:])}
	var reply AppendReply
	if !r.call(peer, "Raft.AppendEntries", args, &reply) {
		return
	}
	if r.seeTerm(reply.Term); r.Term != args.Term {
		return
	}
	if !reply.Success {
		r.next[peer] = r.match[peer] + 1
		return
	}
	r.match[peer] = max(r.match[peer], prev+len(args.Entries))
	r.next[peer] = r.match[peer] + 1
	if r.Log[r.match[peer]].Term == r.Term {
		r.commitUpTo(r.match[peer])
	}
}

func (r *Raft) commitUpTo(index int) {
	for r.commit < index {
		r.commit++
		command := r.Log[r.commit].Command
		if command.Method == "PUT" {
			r.data[command.Key] = command.Value
		}
		if done := r.waiting[r.commit]; done != nil {
			done <- r.data[command.Key]
		}
	}
}

func (r *Raft) seeTerm(term int) {
	if term > r.Term {
		r.Term, r.VotedFor, r.leads, r.waiting = term, 0, false, nil
		r.save()
	}
}

func (r *Raft) postponeElection() {
	r.deadline = time.Now().Add(electionTimeout + time.Duration(rand.Int63n(int64(electionTimeout))))
}

// eachPeer starts a goroutine for each other replica, which holds the lock.
func (r *Raft) eachPeer(work func(peer int)) {
	for _, peer := range []int{r.id%3 + 1, (r.id+1)%3 + 1} {
		go func() {
			r.mu.Lock()
			defer r.mu.Unlock()
			work(peer)
		}()
	}
}

// call gives up the lock while it waits.
func (r *Raft) call(peer int, method string, args, reply any) bool {
	r.mu.Unlock()
	defer r.mu.Lock()
	connection, err := net.DialTimeout("tcp", addressOf(peer), electionTimeout)
	if err != nil {
		return false
	}
	defer connection.Close()
	connection.SetDeadline(time.Now().Add(electionTimeout))
	return rpc.NewClient(connection).Call(method, args, reply) == nil
}

// save replaces the file in one step, and syncs both the file and its folder.
func (r *Raft) save() {
	name := fmt.Sprintf("raft-%d.json", r.id)
	file, err := os.Create(name + ".new")
	check(err)
	defer file.Close()
	check(json.NewEncoder(file).Encode(r))
	check(file.Sync())
	check(os.Rename(name+".new", name))
	folder, err := os.Open(".")
	check(err)
	defer folder.Close()
	check(folder.Sync())
}
