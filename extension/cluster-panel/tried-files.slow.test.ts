// Tests that the cluster view hears of each change of a file that a What if has tried.
import { expect, test } from 'vitest';
import { hashText } from '../../lab-cluster/base/text/hash-text.ts';
import { configMapText } from '../test/manifests.ts';
import { stateInPage } from '../test/stand-in/cluster-page.ts';
import { withUser } from '../test/stand-in/scenario.ts';

test('the page knows whether the file still has the text that was tried', () =>
  withUser({ files: { 'a.yaml': configMapText('first') } }, async (user) => {
    const hashInPage = () => stateInPage(user).triedFiles?.[String(user.uri('a.yaml'))];
    await user.opens('a.yaml');
    await user.runs('whatIf');
    await user.waits(1);
    expect(hashInPage()).toBe(hashText(configMapText('first')));
    await user.replaces('first', 'second');
    expect(hashInPage()).toBe(hashText(configMapText('second')));
  }));
