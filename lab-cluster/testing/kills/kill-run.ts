// Kills one target again and again while clients write. After each start, compares its objects with the answers that
// the clients got.
import { cpSync, existsSync, mkdtempSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import { readStateFile } from '../../host/node/disk/read-state-file.ts';
import type { Rng } from '../../base/sim/sim.ts';
import { damageTail } from './damage-tail.ts';
import { KnownObjects, type NumberedObject, textOf } from './known-objects.ts';
import type { Send, Started, Starting, Target } from './targets.ts';

const CONFIG_MAPS = '/api/v1/namespaces/default/configmaps';
const CLIENTS = 4;
const NAMES_A_CLIENT = 6;
const OLD_STATE = 'lab-cluster/migrations/testdata/state-format-1.jsonl';

export class KillRun {
  readonly faults: string[] = [];
  readonly known = new KnownObjects();
  /** `real`: the damaged batch was one that the target had written. */
  readonly counts = { kills: 0, starting: 0, rewriting: 0, migrating: 0, torn: 0, flipped: 0, real: 0 };
  readonly #target: Target;
  readonly #rng: Rng;
  readonly #dir = mkdtempSync(path.join(tmpdir(), 'kubelab-kills-'));
  readonly #file = path.join(this.#dir, 'state.jsonl');
  /** Duration of the last start on this computer. */
  #startMs = 300;
  #isDamaged = false;

  constructor(target: Target, rng: Rng) {
    this.#target = target;
    this.#rng = rng;
  }

  /** `migrates`: the target reads files of format 1. */
  async run(kills: number, { migrates }: { readonly migrates: boolean }): Promise<void> {
    try {
      for (; this.counts.kills < kills && this.faults.length === 0; this.counts.kills++) {
        const chance = this.counts.kills === 0 ? 99 : this.#rng.below(100);
        if (chance < 5 && migrates) await this.#killMigration();
        else if (chance < 20) await this.#killStart(this.#dir);
        else await this.#withCluster((cluster, starting) => this.#killWriting(cluster, starting, chance < 23));
      }
      await this.#withCluster(() => Promise.resolve());
    } catch (error) {
      this.#fault(String(error));
    } finally {
      // On Windows this fails if a killed thread has left a file open.
      await rm(this.#dir, { recursive: true, force: true, maxRetries: 5 });
    }
  }

  #fault(text: string): void {
    this.faults.push(`${this.#target.name}, after ${this.counts.kills} kills: ${text}`);
  }

  async #withCluster(act: (cluster: Started, starting: Starting) => Promise<void>): Promise<void> {
    const begun = performance.now();
    const starting = this.#target.start(this.#dir, { overHttps: this.#rng.below(4) === 0 });
    try {
      const cluster = await starting.started;
      this.#startMs = performance.now() - begun;
      if (this.#isDamaged && cluster.hasNamedDamage === false) this.#fault('the damaged file was not kept and named');
      this.#isDamaged = false;
      const { body } = await cluster.connect()({ method: 'GET', path: CONFIG_MAPS });
      const own = (body as { readonly items: readonly NumberedObject[] }).items.filter(({ metadata }) =>
        metadata.name.startsWith('client-'),
      );
      for (const fault of this.known.compare(own)) this.#fault(fault);
      await act(cluster, starting);
    } finally {
      await starting.kill();
    }
  }

  /** `large`: the objects are so large that the state file must be rewritten. */
  async #killWriting(cluster: Started, starting: Starting, large: boolean): Promise<void> {
    const { known, counts } = this;
    const watching = cluster.watch(CONFIG_MAPS, (type, object) => known.seen(type, object));
    let hasEnded = false;
    const writing = Array.from({ length: CLIENTS }, (_, index) =>
      this.#write(cluster.connect(), `client-${index}`, large ? 200_000 : 20).finally(() => (hasEnded = true)),
    );
    const enough = known.confirmedWrites + 1 + this.#rng.below(large ? 100 : 20);
    while (known.confirmedWrites < enough && !hasEnded) await pause(1);
    if (hasEnded) this.#fault('a client lost its connection before the kill');
    await pause(this.#rng.below(5));
    await starting.kill();
    await Promise.all([watching, ...writing]);
    if (existsSync(`${this.#file}.tmp`)) counts.rewriting++;
    const how = (['torn', 'flipped', undefined] as const)[this.#rng.below(3)];
    const batch = how && damageTail(this.#file, how, known, this.#rng);
    if (how === undefined || batch === undefined) return;
    counts[how]++;
    if (batch === 'written') counts.real++;
    this.#isDamaged = true;
  }

  async #killStart(dir: string): Promise<void> {
    const starting = this.#target.start(dir, { overHttps: false });
    const ended = starting.started.catch(() => undefined);
    await pause(this.#rng.below(Math.ceil(this.#startMs * 1.2)));
    await starting.kill();
    await ended;
    // This start may have replaced the damaged file.
    if (dir === this.#dir) this.#isDamaged = false;
    this.counts.starting++;
  }

  /** Kills the target while it migrates a state file of format 1. Every object must still exist afterwards. */
  async #killMigration(): Promise<void> {
    const old = mkdtempSync(path.join(this.#dir, 'migration-'));
    const file = path.join(old, 'state.jsonl');
    cpSync(OLD_STATE, file);
    const before = objectsIn(file);
    await this.#killStart(old);
    const after = objectsIn(file);
    for (const [key, value] of before)
      if (!isDeepStrictEqual(after.get(key), value)) this.#fault(`${key} of a file in format 1 is lost or changed`);
    this.counts.migrating++;
  }

  /** Creates, replaces, patches and deletes objects, one request at a time, until the connection breaks. */
  async #write(send: Send, owner: string, length: number): Promise<void> {
    const { known } = this;
    for (;;) {
      const name = `${owner}-${this.#rng.below(NAMES_A_CLIENT)}`;
      const method = known.of(name).present
        ? ((['PUT', 'PATCH', 'PATCH', 'DELETE'] as const)[this.#rng.below(4)] ?? 'PUT')
        : 'POST';
      const change = String(known.sent(name, method !== 'DELETE'));
      const data = { change, copy: change, text: textOf(Number(change), length) };
      const body = method === 'PATCH' ? { data } : { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name }, data };
      const target = method === 'POST' ? CONFIG_MAPS : `${CONFIG_MAPS}/${name}`;
      const answer = await send({ method, path: target, ...(method !== 'DELETE' && { body }) }).catch(() => undefined);
      if (answer === undefined) return;
      if (answer.code >= 400) return this.#fault(`${method} ${name}: ${JSON.stringify(answer.body)}`);
      known.confirmed(name, (answer.body as NumberedObject).metadata.resourceVersion ?? '');
    }
  }
}

/** All ConfigMaps, except those with the certificate authority, which depends on the directory. */
function objectsIn(file: string): Map<string, unknown> {
  const keys = readStateFile(file)?.state.etcd.keys ?? [];
  return new Map(
    keys
      .filter(({ key }) => /^\/registry\/configmaps\/.*(?<!\/kube-root-ca\.crt)$/.test(key))
      .map(({ key, value }) => [key, value]),
  );
}
