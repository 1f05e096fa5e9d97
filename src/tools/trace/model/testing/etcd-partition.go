// Prints etcd-partition.txt by running three etcd/raft nodes: node 1 is elected and commits an entry, appends another
// while cut off, and loses that one to the next leader. Captured with etcd 3.4.23 (Debian's golang-etcd-server-dev):
//
//	GO111MODULE=off GOPATH=/usr/share/gocode go run etcd-partition.go > etcd-partition.txt
package main

import (
	"log"
	"os"

	"go.etcd.io/etcd/raft"
	pb "go.etcd.io/etcd/raft/raftpb"
)

func main() {
	out := log.New(os.Stdout, "", 0)
	ids := []uint64{1, 2, 3}
	nodes, disks := map[uint64]*raft.RawNode{}, map[uint64]*raft.MemoryStorage{}
	for _, id := range ids {
		disks[id] = raft.NewMemoryStorage()
		nodes[id], _ = raft.NewRawNode(&raft.Config{
			ID: id, ElectionTick: 10, HeartbeatTick: 1, MaxSizePerMsg: 4096, MaxInflightMsgs: 8, Storage: disks[id],
			Logger: &raft.DefaultLogger{Logger: out},
		})
		nodes[id].Bootstrap([]raft.Peer{{ID: 1}, {ID: 2}, {ID: 3}})
	}
	// Delivers messages until the cluster is idle, dropping those from or to the node `isolated` (0 for none).
	settle := func(isolated uint64) {
		for busy := true; busy; {
			busy = false
			for _, id := range ids {
				if !nodes[id].HasReady() {
					continue
				}
				busy = true
				ready := nodes[id].Ready()
				out.Printf("> %d handling Ready\n%s", id, raft.DescribeReady(ready, nil))
				disks[id].Append(ready.Entries)
				nodes[id].Advance(ready)
				for _, message := range ready.Messages {
					if id != isolated && message.To != isolated {
						deliver(out, nodes[message.To], message)
					}
				}
			}
		}
	}
	settle(0)
	nodes[1].Campaign()
	settle(0)
	nodes[1].Propose([]byte("lost"))
	settle(1)
	nodes[2].Campaign()
	settle(1)
	nodes[2].Tick()
	settle(0)
}

func deliver(out *log.Logger, node *raft.RawNode, message pb.Message) {
	out.Printf("> %d receiving messages\n%s", message.To, raft.DescribeMessage(message, nil))
	node.Step(message)
}
