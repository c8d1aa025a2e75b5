// Runs the scripts in simulated containers and compares with the recorded results of busybox.
import { describe, expect, test } from 'vitest';
import { runSimulated } from '../testing/busybox/our-busybox.ts';
import { listTopics, readResults, readScripts, settingOf } from '../testing/busybox/script-files.ts';

describe.each(listTopics())('scripts, %s', (topic) => {
  const results = readResults(topic);
  test.each(readScripts(topic))('$title', ({ title, text }) => {
    const result = runSimulated(text, settingOf(topic));
    // One script switches on bash's POSIX mode, which is not simulated.
    expect({ ...result, errors: result.errors.replace(/^kubelab: set -o posix .*\n/m, '') }).toEqual(
      results.get(title),
    );
  });
});
