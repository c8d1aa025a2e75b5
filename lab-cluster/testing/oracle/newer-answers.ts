// Requests that newer releases answer differently from the oldest one, with the answers of real API servers.
// To add one, write its line in testdata/newer-answers.jsonl with `"answers":{}`. Then run
// `npm run tool -- oracle --live DIR --kubernetes MINOR --renew` for each minor, oldest first.
// The real servers were compared without the ConfigMap that OpenShift adds to token volumes.
import { readFileSync, writeFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { comparableBody } from './comparable-body.ts';
import type { Connection } from './oracle-protocol.ts';

const FILE = 'lab-cluster/testing/testdata/newer-answers.jsonl';
/** A new definition is served after this time. */
const ESTABLISH_MS = 1000;

interface Exchange {
  readonly method: string;
  readonly path: string;
  readonly body?: unknown;
  /**
   * By minor. A minor without an entry answers like the one before it. Absent if the request only prepares or cleans
   * up.
   */
  readonly answers?: Readonly<Record<string, unknown>>;
}

export function readExchanges(): readonly Exchange[] {
  const lines = readFileSync(FILE, 'utf8').trimEnd().split('\n');
  return lines.map((line) => JSON.parse(line) as Exchange);
}

/**
 * Leaves out the metadata and, unless it was written, the status, because the controllers of a real cluster change
 * them.
 */
export async function answerTo(connection: Connection, { method, path, body, answers }: Exchange): Promise<unknown> {
  const headers = { 'content-type': method === 'PATCH' ? 'application/merge-patch+json' : 'application/json' };
  const response = await connection.send({
    method,
    path,
    headers,
    caller: 'admin',
    body: body === undefined ? '' : JSON.stringify(body),
  });
  if (answers === undefined && path.endsWith('/customresourcedefinitions')) await connection.wait(ESTABLISH_MS);
  const {
    kind,
    apiVersion: _v,
    metadata: _m,
    status,
    message,
    details,
    ...fields
  } = comparableBody(JSON.parse(response.text)) as Record<string, unknown>;
  const head = { code: response.status, warnings: response.headers['warning'] };
  if (kind === 'Status')
    return { ...head, message, causes: (details as { causes?: unknown[] } | undefined)?.causes?.length };
  return { ...head, fields: path.includes('/status') ? { status } : fields };
}

/** Needs a cluster for tests, because it creates and deletes objects. */
export async function renewAnswers(real: Connection, minor: string): Promise<void> {
  const lines: string[] = [];
  for (const exchange of readExchanges()) {
    const answer = await answerTo({ ...real, wait: (ms) => sleep(ms) }, exchange);
    const before = Object.entries(exchange.answers ?? {}).findLast(([other]) => other < minor)?.[1];
    const own = JSON.stringify(answer) === JSON.stringify(before) ? undefined : answer;
    lines.push(JSON.stringify({ ...exchange, answers: exchange.answers && { ...exchange.answers, [minor]: own } }));
  }
  writeFileSync(FILE, `${lines.join('\n')}\n`);
}
