/**
 * Follows the members of the group, so that a client still reaches it when all its first replicas are gone.
 *
 * The client asks each replica for the members as soon as it is connected, and again from time to time. A
 * replica that was asked announces each later change by itself (replica/changes.ts). These questions are no
 * calls: they never influence which replica gets the next request.
 *
 * The client knows replicas by their addresses, and numbers its connections to them. Such a `node` need not
 * be the replica's id: the ids of the given addresses are guesses, and a new replica may have the address of
 * a lost one. The decisions are in roster-rules.ts.
 */
import { announcement } from '../client-messages.ts';
import type { ClientMessage, ReportedMembers } from '../client-messages.ts';
import { defined } from '../assert.ts';
import { levels } from '../level.ts';
import { never } from '../never.ts';
import type { Peer } from './calls.ts';
import type { Dispatcher } from './dispatcher.ts';
import type { Following } from './options.ts';
import type { OutputQueue } from './outputs.ts';
import { rosterRules } from './roster-rules.ts';
import type { RosterRules } from './roster-rules.ts';

/** An address, and what the client knows of the replica there. */
interface Contact {
  readonly address: string;
  readonly peer: Peer;
  readonly isGiven: boolean;
  id: number;
  /** The client wants a connection to it. */
  isWanted: boolean;
  /** The level of its release; 0: it is not connected. */
  level: number;
  /** The replica is connected, and has not let a question time out since its last message. */
  answers: boolean;
  /** The boot that questions name; 0: a `hello` comes first. */
  boot: number;
  /** The nonce of the last `hello`, and the attempt of the last question. */
  hello: number;
  question: number;
  /** A question or its `hello` has no answer yet. */
  isAsked: boolean;
  askAtUs: number;
  reported: ReportedMembers | null;
}

export class Roster {
  readonly #addressesOf: Following['addressesOf'];
  readonly #rules: RosterRules;
  readonly #timeoutUs: number;
  readonly #dispatcher: Dispatcher;
  readonly #outputs: OutputQueue;
  readonly #use: (nowUs: number, peers: readonly Peer[]) => void;
  /**
   * The contacts, by node. No contact is ever removed, so that no attempt at a replica gets the counter of an
   * earlier one.
   */
  readonly #contacts: Contact[];
  /** These contacts get the calls. */
  #serving: readonly Contact[];
  #trusted: ReportedMembers | null = null;
  /** The connections that the driver was told last, to compare with. */
  #wantedKey = '';
  /** When `wake` has work. */
  dueUs = never;

  /** @param use receives the replicas that get calls from now on */
  constructor(
    { addresses, addressesOf, rules = rosterRules }: Following,
    timeoutUs: number,
    dispatcher: Dispatcher,
    outputs: OutputQueue,
    use: (nowUs: number, peers: readonly Peer[]) => void,
  ) {
    this.#addressesOf = addressesOf;
    this.#rules = rules;
    this.#timeoutUs = timeoutUs;
    this.#dispatcher = dispatcher;
    this.#outputs = outputs;
    this.#use = use;
    this.#contacts = addresses.map((address, id) =>
      contactOf(address, defined(dispatcher.peerOf(id), 'each address has a peer'), id, true),
    );
    this.#serving = [...this.#contacts];
    this.#want(this.#contacts);
  }

  connected(nowUs: number, node: number, id: number, level: number): void {
    const contact = this.#contacts[node];
    if (contact?.isWanted !== true) return;
    contact.id = id;
    contact.level = level;
    contact.answers = true;
    this.#askAfter(contact, nowUs, this.#rules.waitBeforeQuestion(false));
    this.#choose(nowUs);
  }

  /** The connection broke. The replica may have left the group for good, and the others would know. */
  lost(nowUs: number, node: number): void {
    const contact = this.#contacts[node];
    if (contact === undefined || contact.level === 0) return;
    disconnect(contact);
    this.#choose(nowUs);
    for (const other of this.#contacts) this.#askSoon(nowUs, other);
  }

  /**
   * Looks at each message of a replica.
   * @returns the message for the calls, with the node of the leader in place of its id; `null` for none
   */
  receive(nowUs: number, node: number, message: ClientMessage): ClientMessage | null {
    const contact = this.#contacts[node];
    if (contact?.isWanted !== true) return null;
    if (!contact.answers && contact.level > 0) {
      contact.answers = true;
      this.#choose(nowUs);
    }
    switch (message.type) {
      case 'reply':
        if (message.attempt === contact.question) this.#answered(nowUs, contact);
        else if (message.attempt !== announcement) return message;
        this.learn(nowUs, node, message.value as ReportedMembers);
        return null;
      case 'refusal':
        // A replica that joins does not know the members yet. It announces them when it does.
        if (message.attempt === contact.question) this.#answered(nowUs, contact);
        else if (message.code === 'NOT_MEMBER') this.#askSoon(nowUs, contact);
        return { ...message, leader: this.#leaderNamedBy(nowUs, contact, message.leader) };
      case 'welcome':
        if (contact.isAsked && contact.boot === 0) {
          contact.boot = message.boot;
          this.#ask(nowUs, contact);
        }
        // Calls send a `hello` of their own, because its answer leads them to the present leader.
        if (message.nonce === contact.hello) return null;
        return { ...message, leader: this.#leaderNamedBy(nowUs, contact, message.leader) };
      default:
        return message;
    }
  }

  /** A replica has told the members. */
  learn(nowUs: number, node: number, reported: ReportedMembers): void {
    defined(this.#contacts[node], 'only a contact tells the members').reported = reported;
    if (this.#rules.replacesTrusted(reported, this.#trusted)) this.#trusted = reported;
    this.#choose(nowUs);
  }

  wake(nowUs: number): void {
    if (nowUs < this.dueUs) return;
    const due = this.#contacts.filter(({ askAtUs }) => askAtUs <= nowUs);
    const silent = due.filter(({ isAsked }) => isAsked);
    for (const contact of silent) {
      contact.answers = false;
      // The replica may have started again, and ignores questions for its last boot.
      contact.boot = 0;
    }
    for (const contact of due) this.#ask(nowUs, contact);
    if (silent.length > 0) this.#choose(nowUs);
    this.dueUs = Math.min(...this.#contacts.map(({ askAtUs }) => askAtUs));
  }

  #ask(nowUs: number, contact: Contact): void {
    const { peer, boot } = contact;
    contact.isAsked = true;
    this.#askAfter(contact, nowUs, this.#timeoutUs);
    if (boot === 0) {
      contact.hello = this.#dispatcher.nextNonce();
      return this.#outputs.send(peer.node, { type: 'hello', nonce: contact.hello });
    }
    peer.attempts += 1;
    contact.question = peer.attempts;
    this.#outputs.send(peer.node, { type: 'members', boot, attempt: contact.question });
  }

  #answered(nowUs: number, contact: Contact): void {
    contact.isAsked = false;
    this.#askAfter(contact, nowUs, this.#rules.waitBeforeQuestion(true));
  }

  #askSoon(nowUs: number, contact: Contact): void {
    if (!contact.isAsked) this.#askAfter(contact, nowUs, 0);
  }

  #askAfter(contact: Contact, nowUs: number, waitUs: number): void {
    // The first release hangs up on a client that asks for the members.
    if (contact.level < levels.memberChanges) return;
    contact.askAtUs = Math.min(never, nowUs + waitUs);
    this.dueUs = Math.min(this.dueUs, contact.askAtUs);
  }

  /** @returns the leader's node; −1 if the client does not know it. Then `by` may know other members. */
  #leaderNamedBy(nowUs: number, by: Contact, id: number): number {
    if (id < 0) return -1;
    const named = this.#serving.filter((contact) => contact.id === id);
    const leader = named.find(({ answers }) => answers) ?? named[0];
    if (leader === undefined) this.#askSoon(nowUs, by);
    return leader?.peer.node ?? -1;
  }

  /** Decides which replicas get calls, and which addresses are tried besides. */
  #choose(nowUs: number): void {
    const members = this.#members();
    const usesOthers =
      this.#trusted === null || this.#rules.usesOthers(members.every(({ answers }) => answers));
    const others = usesOthers ? this.#contacts.filter((one) => one.answers || one.isGiven) : [];
    // Calls go to a silent address only if it may be a member's.
    const serving = this.#contacts.filter(
      (one) => members.includes(one) || (others.includes(one) && (one.answers || this.#trusted === null)),
    );
    if (serving.length === 0) return;
    if (!isSame(serving, this.#serving)) {
      this.#serving = serving;
      this.#use(
        nowUs,
        serving.map(({ peer }) => peer),
      );
    }
    this.#want(this.#contacts.filter((one) => members.includes(one) || others.includes(one)));
  }

  /** The trusted members, and those that may have come since. */
  #members(): readonly Contact[] {
    const trusted = this.#trusted;
    const newer = this.#contacts.flatMap(({ reported }) =>
      reported !== null && this.#rules.addsToTrusted(reported, trusted) ? [reported] : [],
    );
    return (trusted === null ? newer : [trusted, ...newer]).flatMap((reported) => {
      const ids = [...(reported.outgoing ?? []), ...reported.voters, ...reported.learners];
      const addresses = this.#addressesOf(reported);
      return ids.flatMap((id) => {
        const address = addresses.get(id);
        return address === undefined ? [] : [this.#contactTo(id, address)];
      });
    });
  }

  /** A connection that works comes first: the caller may know a better address than the group does. */
  #contactTo(id: number, address: string): Contact {
    const contacts = this.#contacts;
    const known =
      contacts.find((one) => one.answers && one.id === id) ?? contacts.find((one) => one.address === address);
    if (known?.level === 0) known.id = id;
    if (known !== undefined) return known;
    const added = contactOf(address, this.#dispatcher.peerFor(contacts.length), id, false);
    contacts.push(added);
    return added;
  }

  #want(wanted: readonly Contact[]): void {
    const key = wanted.map(({ peer, id }) => `${peer.node}=${id}`).join();
    if (key === this.#wantedKey) return;
    this.#wantedKey = key;
    for (const contact of this.#contacts) {
      contact.isWanted = wanted.includes(contact);
      if (!contact.isWanted) disconnect(contact);
    }
    this.#outputs.connect(new Map(wanted.map(({ peer, address, id }) => [peer.node, { address, id }])));
  }
}

const unconnected = {
  level: 0,
  answers: false,
  boot: 0,
  hello: 0,
  question: -1,
  isAsked: false,
  askAtUs: never,
};

function contactOf(address: string, peer: Peer, id: number, isGiven: boolean): Contact {
  return { address, peer, isGiven, id, isWanted: false, reported: null, ...unconnected };
}

function disconnect(contact: Contact): void {
  Object.assign(contact, unconnected);
  contact.peer.boot = 0;
  contact.peer.hello = 0;
}

function isSame(a: readonly Contact[], b: readonly Contact[]): boolean {
  return a.length === b.length && a.every((contact, i) => contact === b[i]);
}
