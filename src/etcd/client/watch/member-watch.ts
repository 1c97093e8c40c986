import { patientTimeout } from '../../../base/node/patient-timeout.ts';
import { sleep, waitAtMost } from '../../../base/node/wait.ts';
import type { Contact, Reply, RequestFailure, Sighting } from '../../../model/facts.ts';
import { isAnswered, isOmitted } from '../../../model/reply.ts';
import { addSighting, classifyContact, readStartTime } from '../../analysis/history/sightings.ts';
import { reply } from '../ask.ts';
import type { MemberClient } from '../member-client.ts';
import { parseMetrics } from '../metrics-text.ts';
import { pingPath } from '../pauses.ts';
import type { EtcdQuestions } from '../questions.ts';

/** The other probes open their connections first. */
const laterMs = 200;
const intervalMs = 250;

/** A process that ends at its start has its port open for only a moment. A refused connection costs the host nothing. */
const closedIntervalMs = 40;

/** A proxy can close the connection after each response, and a page of metrics has about 200 kB. */
const maxStartReads = 20;

/** Repeats a request that needs no disk and no peer, and notes each change in how the endpoint responds. */
export class MemberWatch {
	readonly endpoint: string;
	sightings: readonly Sighting[] = [];
	/** When a request last showed that the process has ended or begun, or that its host has gone or come. */
	changedAt: number | undefined;
	/** Why the port was last found closed. */
	refusal: RequestFailure | undefined;
	/** Resolves when the first request has succeeded, or has been repeated. */
	readonly confirmed: Promise<void>;
	readonly #client: MemberClient;
	readonly #questions: EtcdQuestions;
	readonly #signal: AbortSignal;
	#confirm = (): void => undefined;
	#hasPinged = false;
	#servesPings = false;
	#isHidden = false;
	#serverId: string | undefined;
	#startReads = 0;

	constructor(endpoint: string, client: MemberClient, questions: EtcdQuestions, signal: AbortSignal) {
		this.endpoint = endpoint;
		this.#client = client;
		this.#questions = questions;
		this.#signal = signal;
		this.confirmed = new Promise(resolve => (this.#confirm = resolve));
	}

	get contact(): Contact | undefined {
		return this.sightings.at(-1)?.contact;
	}

	/** Runs until the signal is aborted. Without a window, it only follows a member whose first request has failed. */
	async run(status: Promise<Reply<unknown>>): Promise<void> {
		const { windowMs, budget } = this.#questions;
		const at = Date.now();
		const first = status.then(answer => this.#noteFirst(answer, at));
		// The probe of the statuses reports an error of this request.
		void Promise.allSettled([first]);
		try {
			if (windowMs > 0 || ((await first) !== 'responds' && !budget.signal.aborted)) {
				await sleep(Math.min(laterMs, budget.timeoutMs / 10), this.#signal);
				await this.#follow();
			}
		} finally {
			this.#confirm();
		}
	}

	/** Resolves when the requests that follow have had time to show an end of the process. */
	async settle(): Promise<void> {
		await sleep(this.changedAt === undefined ? 0 : 2 * closedIntervalMs, this.#signal);
	}

	/** A request that waited in vain is older than the pings beside it. Of one that failed later, they say more. */
	#noteFirst(answer: Reply<unknown>, at: number): Contact {
		const contact = classifyContact(answer);
		if (!this.#hasPinged && !isOmitted(answer)) {
			this.#note({ at, contact });
		} else if (contact === 'silent' && this.sightings[0]?.contact !== contact) {
			this.sightings = [{ at, contact }, ...this.sightings];
		}
		if (contact !== 'closed' && contact !== 'rejects') {
			this.#confirm();
		}
		return contact;
	}

	/** etcd logs each connection that it rejects, so one that it rejects again is not repeated, unless it may be restarting. */
	async #follow(): Promise<void> {
		let rejections = 0;
		while (!this.#signal.aborted && (rejections < 2 || this.#servesPings || this.refusal !== undefined)) {
			const { contact, isDirect } = await this.#useConnection();
			rejections = contact === 'rejects' ? rejections + 1 : 0;
			// If the process has ended, its port is closed now, but perhaps only for a moment.
			if (rejections !== 1) {
				this.#confirm();
				await sleep(contact === 'closed' && isDirect ? closedIntervalMs : 2 * intervalMs, this.#signal);
			}
		}
	}

	/** Pings over one client until a request fails. */
	async #useConnection(): Promise<{ readonly contact: Contact; readonly isDirect: boolean }> {
		const { budget } = this.#questions;
		const client = this.#client.renew({ timeoutMs: budget.timeoutMs, signal: this.#signal });
		const { isDirect } = client;
		try {
			for (let known = 0; ; await sleep(intervalMs, this.#signal)) {
				const contact = await this.#ping(client);
				if (contact !== 'responds' || this.#signal.aborted) {
					return { contact, isDirect };
				}
				if (client.connections > known && this.#questions.windowMs > 0) {
					await this.#readStart(client);
					known = client.connections;
				}
				this.#confirm();
			}
		} finally {
			client.close();
		}
	}

	async #ping(client: MemberClient): Promise<Contact> {
		this.#hasPinged = true;
		const at = Date.now();
		const asking = this.#get(client, pingPath);
		await waitAtMost(asking, closedIntervalMs, this.#signal);
		if (this.contact === 'closed' && client.isDirect && client.connections > 0) {
			// A process opens its port long before it responds.
			this.#note({ at, contact: 'silent' });
			this.#confirm();
		}
		const answer = await asking;
		// Through a tunnel, a request without a response says nothing about the member. It is asked again when it responds.
		if (isOmitted(answer)) {
			this.#isHidden = true;
			return 'unreachable';
		}
		this.changedAt = this.#isHidden && !this.#signal.aborted ? Date.now() : this.changedAt;
		this.#isHidden = false;
		const contact = classifyContact(answer);
		if (contact === 'closed' && !isAnswered(answer)) {
			this.refusal = answer.silence;
		}
		this.#servesPings ||= contact === 'responds';
		// A port that serves only gRPC rejects each ping.
		if (contact !== 'rejects' || this.contact !== 'responds' || this.#servesPings) {
			this.#note({ at: Date.now(), contact });
		}
		return contact;
	}

	/** A new connection can lead to a new process. Behind a load balancer, it can also lead to another member. */
	async #readStart(client: MemberClient): Promise<void> {
		const page = this.#startReads++ < maxStartReads ? await this.#get(client, '/metrics') : undefined;
		const isWanted = (name: string) => name === 'etcd_server_id' || name === 'process_start_time_seconds';
		const samples = page && isAnswered(page) ? parseMetrics(page.answer.body, isWanted) : [];
		const id = samples.find(({ name }) => name === 'etcd_server_id')?.labels['server_id'];
		const startedAt = readStartTime(samples);
		this.#serverId ??= id;
		if (startedAt !== undefined && id !== undefined && id === this.#serverId) {
			this.#note({ at: Date.now(), contact: 'responds', startedAt });
		}
	}

	#get(client: MemberClient, path: string): Promise<Reply<{ readonly body: string }>> {
		const signal = AbortSignal.any([this.#signal, patientTimeout(this.#questions.budget.timeoutMs)]);
		return reply(client, () => client.page(path, signal));
	}

	#note(next: Sighting): void {
		if (this.#signal.aborted) {
			return;
		}
		const { contact = next.contact } = this;
		const known = this.sightings.findLast(({ startedAt }) => startedAt !== undefined)?.startedAt ?? next.startedAt;
		const isOpen = (each: Contact) => each === 'responds' || each === 'silent';
		const hasTurned = contact !== next.contact && !(isOpen(contact) && isOpen(next.contact));
		if (hasTurned || (next.startedAt ?? known) !== known) {
			this.changedAt = Date.now();
		}
		this.sightings = addSighting(this.sightings, next);
	}
}
