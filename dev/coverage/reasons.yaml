# Why the default command does not run a place of the core. `npm run coverage` prints the names of places.
# A reason also covers the places within its own, as long as that one never runs.
# A place is "rare" if seeds can reach it, but too seldom for each measurement to include one.

core/assert.ts:
  brokenInvariant: It makes the error of a failed assertion.
core/bytes.ts:
  '#take: if next > this.end': It only throws, after it has chosen the error.
core/client/answers.ts:
  "isWaiting: if typeof value !== 'object' || value === null": Our machine answers with objects. A user's machine need not.
core/client/client.ts:
  'receive: default': No replica sends a client any other kind of message.
  tamperable: Only a planted bug gets here.
  giveUpAll: Only core/host refuses a handshake. A simulated connection has none to refuse.
  '#askAgainSoon: if call.dueUs !== never && call.dueUs > dueUs': 'Rare: the leader changes while a client has so many waits that they rest for longer than usual.'
  'sessionUntilUs: unless this.#session?.id === id': 'Rare: a holder must outlive the news that its session has ended, and its lease mostly ends first.'
  'pending: unless this.#renewing === null': 'Rare: a client is inspected while its keep-alive is in flight.'
  "#refused: if message.code === 'QUOTA_EXCEEDED' && !isCurrent && call.open.length >": 'Rare: the quota refuses an earlier attempt while a later one is in flight.'
  '#keepWithinWindow: if call.open.length > 0 || call.maybe': 'Rare: an older group refuses a request beyond the window, of which another attempt is unanswered.'
  '#giveTurn: if refused !== undefined && this.#config.rules.waitsLeaveRoom()': 'Rare: calls that a full log has refused hold all places of the window.'
  '#lose: if this.#session === null || this.#session.id !== id': A guard. The end of a session ends all its calls, so no second response reports it.
  "#lose: if call.op?.f === 'cancel' || call.withdraws !== null": 'Rare: a session ends while a cancel still waits for a place in the window.'
core/client/connected-client.ts:
  'send: if link === undefined': A guard. The client announces a connection before it sends on it.
core/client/dispatcher.ts:
  'use: if !peers.includes(this.#target)': 'Rare: the client stops using several replicas at once, and turns to one of those.'
  '#nextAble: if peer === null': A guard. A read that a replica has refused has been sent, so it has a peer.
core/client/election.ts:
  'completed: if this.isOver': Simulated clients pass no response to an observer that has ended. The client library may.
  "failed: unless error === 'WATCH_BEHIND' || error === 'MEMBER_TOO_OLD'": The watch of an observer starts at a valid lock and index, so a correct group has no other refusal.
core/client/held-lock.ts:
  "#nestedAnswered: if then === null && outcome !== 'ok'": Only the programs of the public client get here, and their copy of the core has no counters.
  "abort: if this.#state === 'confirming'": 'Rare: a caller aborts between a grant from the queue and its first renewal.'
  '#releaseAnswered: if this.#heldToTheEnd': 'Rare: the withdrawal of a nested acquire overtakes the last release.'
  "#nestedAnswered: if token !== undefined && (token !== this.token || this.#state === 'ended": 'Rare: a nested acquire is granted after its holder has ended.'
  "#nestedAnswered: if this.#state === 'releasing' && this.#releaseId === 0": 'Rare: the work ends while a nested acquire is unanswered.'
  '#hold: unless this.#confirmations < confirmationsMax': 'Rare: the renewals of a new lock all take longer than its lease.'
  "#renewed: unless outcome === 'ok'": 'Rare: the first renewal after a grant from the queue has an unknown outcome.'
core/client/redial.ts:
  "failed: if why === 'refused'": Only core/host refuses a handshake. A simulated connection has none to refuse.
  "failed: if why === 'slow'": 'Rare: a new connection stays silent during its handshake.'
core/client/roster.ts:
  'receive: default': No replica sends a client any other kind of message.
  'connected: if contact?.isWanted !== true': A simulated link that is no longer wanted closes at once. A real one may still report.
  '#choose: if serving.length === 0': On real hosts the members may come without addresses. A simulated address is the number of the host.
  '#members: if address === undefined': On real hosts the members may come without addresses. A simulated address is the number of the host.
core/client/silence.ts:
  'tick: if this.#age < 2 * this.#patience': 'Rare: a connection goes silent soon after it was made.'
core/client/unsendable.ts:
  'refusalToSend: if bytes > limits.messageBytes': It needs a message of 4 MiB, which would cost more than a whole run.
core/groups/forwarded-disk.ts:
  truncate: A Disk must have it, for a user's own member. Our log never cuts a file.
core/groups/journal/journal.ts:
  'withdraw: (write) => write.file !== file': 'Rare: a member closes a file while a write to it waits for the next frame.'
  '#checkpoint: unless error === null': 'Rare: an fsync fails during a checkpoint.'
  '#remove: unless error === null': 'Rare: an fsync fails during a checkpoint.'
core/groups/journal/replay.ts:
  '#nameCopies: if !disk.list(folderOf(path)).includes(fileNameOf(copyPath(path)))': It needs an operator who deletes a group's folder during the replay.
core/groups/shared-disk.ts:
  truncate: A Disk must have it, for a user's own member. Our log never cuts a file.
  'appendShared: if this.#replay !== null': Our replica appends only after its first sync, which waits for the replay. A user's member need not.
core/groups/sharing.ts:
  awake.bootOf: The type Hosts asks for it, but a member that stays awake never calls it.
  awake.heardAt: The type Hosts asks for it, but a member that stays awake never calls it.
core/invariants.ts:
  constructor: Only a broken invariant makes this error.
  broken: Only a broken invariant makes this error.
core/machine/barriers/barrier.ts:
  'setOutcome: if before !== undefined': Only a planted bug gets here.
  'leave: if participant === undefined': A guard. Its callers name a participant that they have found.
core/machine/barriers/barriers.ts:
  'timeOut: if !this.#rules.timeoutIsTold()': Only a planted bug gets here.
  '#takeOver: if !this.#rules.takesOverInOneStep()': Only a planted bug gets here.
  'settle: if left && !this.#rules.rechecksAfterLeaving()': Only a planted bug gets here.
  'settle: if barrier.participants.size > 0 || this.#barriers.get(barrier.name) !==': 'Rare: the entry that removes the last participant of a barrier also fills or destroys it.'
core/machine/commands.ts:
  "mixCommand: case 'logOutcomes'": Only replicas propose this command, so no client's message has it.
  "describeCommand: case 'logOutcomes'": Only a printed trace of a user's machine gets here.
  "mixCommand: case 'useMachine'": Only replicas propose this command, so no client's message has it.
  "describeCommand: case 'useMachine'": Only a printed trace of a user's machine gets here.
  "readCommand: unless request.kind === 'request'": 'Rare: our encoder writes no such bytes, so a frame of this very command must be damaged.'
  'readCommand: unless session > 0': 'Rare: our encoder writes no such bytes, so a frame of this very command must be damaged.'
  "describeCommand: case 'keepAlive'": 'Rare: inspected clients seldom idle for so long that they send one.'
core/machine/locks/forecast.ts:
  'isNew: if session === undefined || executed.has(`${id} ${number}`)': 'Rare: such an entry must be unapplied when a lock with a silent waiter is freed.'
  "stepsOf: if command.kind === 'keepAlive'": 'Rare: such an entry must be unapplied when a lock with a silent waiter is freed.'
  "request: if op.f !== 'acquire' && op.f !== 'renew' && op.f !== 'release'": 'Rare: such an entry must be unapplied when a lock with a silent waiter is freed.'
  "expire: if kind === 'wait'": 'Rare: such an entry must be unapplied when a lock with a silent waiter is freed.'
core/machine/locks/locks.ts:
  '#acquire: if waitUs === 0': Only a planted bug gets here.
  '#enqueue: if evicted >= 0': Only a planted bug gets here.
  'cancel: if !this.#rules.cancelledWaiterLeaves()': Only a planted bug gets here.
  'removeWaitersOf: if !this.#rules.waitersEndWithSession()': Only a planted bug gets here.
  'endHoldingsOf: if !this.#rules.holdingsEndWithSession(closed)': Only a planted bug gets here.
  '#settleOne: if !this.#rules.mayGrantTo(this.#sessionIsOpen(next.session))': Only a planted bug gets here.
core/machine/locks/requests.ts:
  'decideAcquire: if rules.evictedByNewcomer(queue.length) >= 0': Only a planted bug gets here.
core/machine/machine.ts:
  "#checkQueued: unless op.f === 'acquire'": A guard. Only an acquire or an arrival is told to wait.
  '#checkQueued: if !queue.some(isOwn)': Only a planted bug gets here.
  '#request: if session.replies.length >= limit': It bounds the memory for a client with a mistake. Ours limits its waits, and stays below it.
  "#answerQuery: case 'changes'": A replica answers this query itself. Only a direct caller of the machine gets here.
  ignore: A read has no effects, so nothing calls it.
core/machine/operations.ts:
  "describeUnguarded: case 'outcome'": Only a printed trace of a user's machine gets here.
  "describeRead: if op.f === 'query'": Only a printed trace of a user's machine gets here.
  "describeUnguarded: case 'command'": Only a printed trace of a user's machine gets here.
core/machine/queries.ts:
  "levelOfRead: if read.f === 'page'": No scenario has both a listing with a limit and an older replica.
  "readForLevel: if isQuery(read) && read.f === 'page' && level < levelOfRead(read)": No scenario has both a listing with a limit and an older replica.
  "levelOfRead: if read.f === 'query'": No scenario has both a user's machine and an older replica.
core/machine/registers/registers.ts:
  'endKeysOf: if !this.#rules.keysEndWithSession(closed)': Only a planted bug gets here.
core/machine/siblings/resolve.ts:
  'mergeAll: if merge === undefined': A guard. A machine refuses to start without its merge functions.
  'mergeAll: unless isRegisterValue(value)': The built-in merge functions return values. A user's own need not.
core/machine/sorted-map.ts:
  'delete: if index < 0': A guard. Its caller deletes only keys that it has found.
core/machine/state.ts:
  'level: if this.user.logsOutcomes': No scenario has both a user's machine and an older replica.
  'level: if this.user.inUse !== null': No scenario has both a user's machine and an older replica.
core/message-table.ts:
  mix: The type of a list asks for it, but entries have a faster digest of their own.
  sleep.format: 'Rare: it needs such a message among the inspected ones.'
  orUnknown: 'Rare: it needs such a message among the inspected ones.'
  'orUnknown: if leader < 0': 'Rare: it needs such a message among the inspected ones.'
  'orUnknown: unless leader < 0': 'Rare: it needs such a message among the inspected ones.'
  welcome.format: 'Rare: it needs such a message among the inspected ones.'
  reply.format: 'Rare: it needs such a message among the inspected ones.'
  refusal.format: 'Rare: it needs such a message among the inspected ones.'
  'refusal.format: if m.leader < 0': 'Rare: it needs such a message among the inspected ones.'
  'refusal.format: unless m.leader < 0': 'Rare: it needs such a message among the inspected ones.'
core/raft/changing.ts:
  'changeRefusal: if members.outgoing.length > 0': "Rare: a new leader gets another wish while it finishes its predecessor's change."
  'changeRefusal: unless s.transfer === null': 'Rare: a wish arrives during a transfer of the leadership.'
  'carryOut: unless s.rules.changeIsJoint()': Only a planted bug gets here.
core/raft/election.ts:
  'askVotersAgain: unless s.termDurable': 'Rare: the fsync of a candidate among 51 servers takes longer than a heartbeat.'
  'startCandidacy: if s.rules.voteMayLeave(s.termDurable)': Only a planted bug gets here.
  'onVote: if answerIfRemoved(s, from)': 'Rare: a removed server gets past its pre-vote, which mostly tells it of its removal.'
  "onVote: if s.role === 'preCandidate'": 'Rare: a pre-candidate grants a vote in its own term.'
  'onTimeoutNow: if !campaigns(s) || s.installing !== null': 'Rare: the target of a transfer becomes unable to campaign while the order is on its way.'
core/raft/following.ts:
  'onAppend: unless m.prevIndex > 0': A guard. Every log matches at index 0, so only a wrong append is rejected there.
  'truncate: unless s.truncatePending === 0': 'Rare: two leaders cut the same log before its next write begins.'
  'truncate: if s.acceptedIndex >= from': 'A guard. A leader does not cut what this follower has accepted from it in the same term.'
core/raft/leadership.ts:
  'onLeaderDeadline: if hasGivenUp && s.rules.mustLeave(isVoter(s.members, s.id), s.members.si': 'Rare: a removed leader finds nobody to take its leadership.'
  leave: 'Rare: a removed leader finds nobody to take its leadership.'
  'leave: if wasRemoved(s.members, s.id)': 'Rare: a removed leader finds nobody to take its leadership.'
core/raft/log.ts:
  'append: if this.#packing === undefined': RaftNode is exported, and only a caller other than our replica needs this.
  '#packOlder: if this.#packing === undefined': RaftNode is exported, and only a caller other than our replica needs this.
core/raft/members.ts:
  'membersOfList: unless high === 0': It needs a number above 2^32, and no run writes so many entries.
  'membersOfEntry: unless length === list.length && separators >= 4': RaftNode is exported, and only a caller other than our replica needs this.
core/raft/node.ts:
  "step: case 'message'": RaftNode is exported, and only a caller other than our replica needs this.
  installing: RaftNode is exported, and only a caller other than our replica needs this.
  entriesForRebase: RaftNode is exported, and only a caller other than our replica needs this.
core/raft/outbox.ts:
  length: RaftNode is exported, and only a caller other than our replica needs this.
core/raft/reads.ts:
  'askAgain: if reads.next.length > 0': 'Rare: reads are queued at a follower that has no question open when a heartbeat comes.'
core/raft/repair.ts:
  'onRepair: if s.rules.acknowledgementIsOfEarlierBoot(boot, progress.boot)': 'Rare: a message of a repair arrives after a restart or an election.'
  'onRepaired: if m.term < s.term': 'Rare: a message of a repair arrives after a restart or an election.'
core/raft/replication.ts:
  'onAcknowledged: if !s.rules.acknowledgementCounts(index, progress.match)': Only a planted bug gets here.
  'onAcknowledged: if progress.next <= progress.match': 'Rare: a late acknowledgement covers more than the leader was about to send.'
core/raft/snapshot-receiving.ts:
  'onSnapshotChunk: if m.term < s.term': 'Rare: a chunk arrives late, after a new term, its entries or another snapshot.'
  'onSnapshotChunk: if m.index > s.acceptedIndex': 'Rare: a chunk arrives late, after a new term, its entries or another snapshot.'
  'assemblyFor: if assembly !== null && assembly.leaderTerm === m.term': 'Rare: a chunk arrives late, after a new term, its entries or another snapshot.'
core/replica/applier.ts:
  'checkWholeState: if machine.checkWholeState === undefined': Our machine has that check. One that a user gives to the exported replica need not.
  'ran: if options.emitsKeyChanges !== true': Only a real host runs a user's machine without that option.
core/replica/command-queue.ts:
  'add: if this.#waiting.length >= limits.pendingProposals - (isReserved ? 0 : li': 'Rare: a slow command must meet a seed with a short queue.'
  'add: if applier.machine.encode(asked.command).length > sizes.entryBytes': 'Rare: a long argument must meet a seed with tiny entries.'
  '#runOne: if !fitsName(text, sizes.outcomeBytes)': It takes an outcome of 14 MiB.
  'wasStale: if logged === undefined': 'Rare: a deposed leader refuses its queue, and then applies a stale outcome of its own.'
core/replica/options.ts:
  'requireLimits: if options.machine !== undefined && options.stateMachine !== undefined': It only refuses wrong options.
  wrong: It makes the error for wrong options, which a scenario refuses before any run.
core/replica/quota.ts:
  '#mostBytesOf: if isOfUser': "Rare: a new leader near its quota has inherited a command of a user's machine."
  '#isPending: if earlier !== null && earlier.session === own?.session && earlier.number': 'Rare: the quota refuses a repeated request whose first attempt is not applied yet.'
core/replica/replica.ts:
  'runCalls: if this.#stopped !== null': 'Rare: a replica stops while calls wait.'
  'oldCommands: if user.oldCommandsEnd === 0': Only the status of a real host asks a group that has had no older member.
  seal: Only a real host stops in order. A simulated replica crashes.
  'keys': Only the built-in server `group()` reads the keys in this way.
  '#fail: unless thrown instanceof DiskError': 'Rare: the error is not one of the disk, as when damage has taken term and vote.'
  '#nextDeadline: if this.#silentWaiters.arePossible': 'Rare: a group falls asleep while a client waits for a lock.'
core/replica/silent-waiters.ts:
  '#forget: if now - atUs > rememberedUs': 'Rare: one leader must outlast the last request of a session by two minutes, with waiters.'
core/replica/snapshots.ts:
  "saved: if purpose === 'rewrite'": 'Rare: a leader finds its own snapshot rotted when a follower needs it.'
core/replica/supervisor.ts:
  unsupervised.isSlow: The type asks for it, but this supervisor leaves no call waiting.
core/replica/waiters.ts:
  'add: if at.waiter.index > waiter.index': 'Rare: a server leads again after its log was cut, and clients still wait for the lost entries.'
  'add: if at === this.#last': 'Rare: a server leads again after its log was cut, and clients still wait for the lost entries.'
core/text/machine-words.ts:
  'callWords': Only a printed trace of a user's machine gets here.
core/wal/record.ts:
  "codeOf: if kind === 'snapshot'": The format has a code for this kind of entry, but our replica appends none.
  'littleEndianWords: (_, i) => view.getInt32(i * 4, true)': It needs a big-endian machine, or a disk that returns unaligned bytes.
  'wideAt: unless high === 0': It needs a number above 2^32, and no run writes so many entries.
  'upperWord: unless value < twoTo32': It needs a number above 2^32, and no run writes so many entries.
  'readSegmentHeader: if words[9] !== format || !isOf(words, 0, identity, file)': It needs a file with a right checksum from another release or replica. Damage breaks the checksum first.
  'read: if kind === undefined || entryKind === undefined': It needs a file with a right checksum from another release or replica. Damage breaks the checksum first.
core/wal/recovery.ts:
  '#discarded: if votedFor >= 0 && (term !== this.#term || votedFor !== this.#votedFor)': 'Rare: a torn write keeps the header of a new vote, and loses its body or a record before it.'
  'countedSegments: if found === null': 'Rare: damage takes the header of the newest segment, and all of its records.'
core/wal/restart.ts:
  identityLost: 'Rare: damage takes every copy of term and vote.'
  damagedSnapshot: 'Rare: the newest snapshot has rotted, and the log still holds the whole state.'
  'restartWith: unless damaged === 0': 'Rare: the newest snapshot has rotted, and the log still holds the whole state.'
  'termAndVoteOf: if snapshot !== null && snapshot.term > term': 'Rare: the power fails after a snapshot is durable, and before the log has its term.'
core/wal/snapshot-file.ts:
  'decodeSnapshot: if reader.u32() !== format': It needs a file with a right checksum from another release or replica. Damage breaks the checksum first.
  'decodeSnapshot: if reader.u32() !== identity.group || reader.u32() !== identity.replica': It needs a file with a right checksum from another release or replica. Damage breaks the checksum first.
  'decodeSnapshot: unless reader.u32() === reader.left': It needs a file with a right checksum from another release or replica. Damage breaks the checksum first.
core/wal/wal.ts:
  seal: Only a real host stops in order. A simulated replica crashes.
  'snapshotIsWhole: if error instanceof DiskError': 'Rare: a read fails just when a leader checks its snapshot for a follower.'
