// Opens session files one after the other, as the editor does, and returns the fingerprint of each cluster.
import { DirectLab } from './direct-lab.ts';
import { fingerprintOf } from './random-session.ts';

export async function replayAll(texts: Iterable<string>): Promise<readonly string[]> {
  const lab = new DirectLab();
  await lab.call('start', { workers: 1, paused: true });
  const fingerprints: string[] = [];
  for (const text of texts) {
    const opened = await lab.call('openSessionFile', { text });
    fingerprints.push(opened.outcome === 'replayed' ? fingerprintOf(lab.cluster) : opened.text);
    for (const { id } of lab.state?.past?.bookmarks ?? []) await lab.call('changeBookmark', { id });
  }
  return fingerprints;
}
