// Sends broadcasts one at a time through a cluster of memberlist on its in-memory transport.
// Arguments: members, broadcasts, percentage of lost messages. Prints the counts as JSON.
package main

import (
	"encoding/json"
	"io"
	"log"
	"math/rand"
	"os"
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/memberlist"
)

var (
	lossPercent int
	// Number of queued broadcasts and of messages in transit. A broadcast has ended at zero.
	pending atomic.Int64
	// Totals of members that the current broadcast has reached, and of messages sent for all.
	reached, messages atomic.Int64
)

type broadcast []byte

func (b broadcast) Invalidates(memberlist.Broadcast) bool { return false }
func (b broadcast) Message() []byte                       { return b }
func (b broadcast) Finished()                             { pending.Add(-1) }

// Delegate that queues each message on its first arrival, as Serf does with user events.
type member struct {
	mutex sync.Mutex
	last  string
	queue memberlist.TransmitLimitedQueue
}

func (m *member) accept(message string) {
	m.mutex.Lock()
	defer m.mutex.Unlock()
	if m.last != message {
		m.last = message
		reached.Add(1)
		pending.Add(1)
		m.queue.QueueBroadcast(broadcast(message))
	}
}

func (m *member) NotifyMsg(message []byte) {
	if rand.Intn(100) >= lossPercent {
		m.accept(string(message))
	}
	pending.Add(-1)
}

func (m *member) GetBroadcasts(overhead, limit int) [][]byte {
	m.mutex.Lock()
	defer m.mutex.Unlock()
	if m.queue.NumQueued() == 0 {
		return nil
	}
	// The last transmission calls Finished, so the message is counted beforehand.
	pending.Add(1)
	batch := m.queue.GetBroadcasts(overhead, limit)
	pending.Add(int64(len(batch) - 1))
	messages.Add(int64(len(batch)))
	return batch
}

func (m *member) NodeMeta(int) []byte           { return nil }
func (m *member) LocalState(bool) []byte        { return nil }
func (m *member) MergeRemoteState([]byte, bool) {}

func must[Value any](value Value, err error) Value {
	if err != nil {
		log.Fatal(err)
	}
	return value
}

func waitUntil(goal string, isMet func() bool) {
	for deadline := time.Now().Add(time.Minute); !isMet(); time.Sleep(time.Millisecond) {
		if time.Now().After(deadline) {
			log.Fatal("Timeout before ", goal)
		}
	}
}

// Starts members with the LAN defaults, but without full exchanges and probes, and with short ticks.
func startCluster(size int) []*member {
	network := &memberlist.MockNetwork{}
	members := make([]*member, size)
	configs := make([]*memberlist.Config, size)
	for i := range members {
		config := memberlist.DefaultLANConfig()
		config.Name = strconv.Itoa(i)
		config.Transport = network.NewTransport(config.Name)
		config.PushPullInterval, config.ProbeInterval = 0, 0
		config.GossipInterval = 2 * time.Millisecond
		config.EnableCompression = false
		config.LogOutput = io.Discard
		members[i] = &member{}
		members[i].queue.RetransmitMult = config.RetransmitMult
		config.Delegate, configs[i] = members[i], config
	}
	lists := make([]*memberlist.Memberlist, size)
	for i, config := range configs {
		lists[i] = must(memberlist.Create(config))
		members[i].queue.NumNodes = lists[i].NumMembers
	}
	// The first pass completes the list of member 0, and the second copies it to the others.
	seed := []string{lists[0].LocalNode().Name + "/" + lists[0].LocalNode().Address()}
	for pass := 0; pass < 2; pass++ {
		for _, list := range lists[1:] {
			must(list.Join(seed))
		}
		waitUntil("all have joined", func() bool { return lists[0].NumMembers() == size })
	}
	for _, list := range lists {
		waitUntil("all lists are complete", func() bool { return list.NumMembers() == size })
	}
	return members
}

func main() {
	rand.Seed(time.Now().UnixNano())
	size, broadcasts := must(strconv.Atoi(os.Args[1])), must(strconv.Atoi(os.Args[2]))
	lossPercent = must(strconv.Atoi(os.Args[3]))
	members := startCluster(size)
	incomplete, missed := 0, 0
	for i := 0; i < broadcasts; i++ {
		reached.Store(0)
		members[i%size].accept(strconv.Itoa(i))
		waitUntil("the broadcast has ended", func() bool { return pending.Load() == 0 })
		if left := size - int(reached.Load()); left > 0 {
			incomplete++
			missed += left
		}
	}
	must(0, json.NewEncoder(os.Stdout).Encode(map[string]int{
		"incomplete": incomplete, "missedMembers": missed, "messages": int(messages.Load()),
	}))
}
