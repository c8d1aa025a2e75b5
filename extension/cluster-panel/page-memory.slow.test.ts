// Tests what the extension keeps for the next page of the cluster view, and which files a page may read.
import { expect, test } from 'vitest';
import { answerIn } from '../../webview/testing/page-calls.ts';
import { callFromPage, messagesToPage } from '../test/stand-in/cluster-page.ts';
import { withUser } from '../test/stand-in/scenario.ts';
import type { User } from '../test/stand-in/user.ts';

/** Loads the page again, and returns the memory that it gets. */
function recalled(user: User): readonly object[] {
  const before = messagesToPage(user).length;
  callFromPage(user, { type: 'ready' });
  const messages = messagesToPage(user).slice(before);
  return messages.flatMap((message) => (message.type === 'memory' ? [message.memory] : []));
}

test('the next page gets what the last one has remembered, unless the cluster has ended since', () =>
  withUser({}, async (user) => {
    await user.runs('openClusterView');
    await user.does('opens Explain', () => callFromPage(user, { type: 'remember', field: 'isExplained', value: true }));
    expect(recalled(user)).toEqual([{ isExplained: true }]);
    await user.runs('stop');
    expect(recalled(user)).toEqual([]);
  }));

test('the page can read a manifest again, but no other file', () =>
  withUser({ files: { 'web.yaml': 'kind: Pod', '.env': 'TOKEN=1' } }, async (user) => {
    await user.runs('openClusterView');
    const read = async (name: string) => {
      await user.does('reloads', () => callFromPage(user, { type: 'readTriedFile', uri: user.uri(name).toString() }));
      return messagesToPage(user)
        .flatMap((message) => (message.type === 'rpc' ? [answerIn(message)] : []))
        .at(-1);
    };
    expect((await read('web.yaml'))?.result).toBe('kind: Pod');
    expect((await read('.env'))?.error).toMatch(/Run it again from its file/);
  }));
