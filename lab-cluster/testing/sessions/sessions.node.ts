// The part of `npm run tool -- sessions` that runs in Node. It prints one line of JSON.
//   record FOLDER SESSIONS REWINDS   writes session files, and checks random rewinds and forks
//   replay FILE…                     prints the fingerprint of each
import path from 'node:path';
import { readSessionFile, writeSessionFile } from '../../host/node/disk/session-file.ts';
import { checkRewinds } from './random-rewinds.ts';
import { fingerprintOf, recordSession } from './random-session.ts';
import { replayAll } from './replay-all.ts';

async function record(folder: string, count: number, rewinds: number): Promise<unknown> {
  const sessions = [];
  const problems: string[] = [];
  for (let seed = 1; seed <= count; seed++) {
    const session = await recordSession(seed);
    const { cluster } = session.lab;
    const { text, inputs } = await session.lab.call('saveSessionFile', null);
    const file = path.join(folder, `${seed}.kubelab`);
    const bytes = await writeSessionFile(file, text);
    const types = [...new Set(cluster.inputs.map(({ input }) => input.type))];
    sessions.push({
      file,
      bytes,
      inputs,
      types,
      preset: session.preset,
      events: cluster.eventCount,
      fingerprint: fingerprintOf(cluster),
    });
    const share = Math.floor((rewinds * seed) / count) - Math.floor((rewinds * (seed - 1)) / count);
    problems.push(...(await checkRewinds(session, seed, share)));
  }
  return { sessions, problems };
}

async function main([task, ...rest]: readonly string[]): Promise<unknown> {
  if (task === 'record') return record(rest[0] ?? '', Number(rest[1]), Number(rest[2]));
  return replayAll(await Promise.all(rest.map(readSessionFile)));
}

void main(process.argv.slice(2)).then((result) => console.log(JSON.stringify(result)));
