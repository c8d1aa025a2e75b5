// Tests what an open box asks of the editor, and the ways into a box from the tree, a link and docker.
import { expect, test, vi } from 'vitest';
import { auditBox } from '../../lab-cluster/pictures/inside/kit/testing.ts';
import { paintBox } from '../../lab-cluster/pictures/inside/paint-box.ts';
import { tableMeasure } from '../../lab-cluster/pictures/table-measure.ts';
import { readUserImages } from '../lab/user-images.ts';
import { deploymentText } from '../test/manifests.ts';
import { hides } from '../test/stand-in/secrets.ts';
import { withUser } from '../test/stand-in/scenario.ts';
import type { User } from '../test/stand-in/user.ts';
import { changeFile } from './change-file.ts';
import { showField } from './show-field.ts';
import { callFromPage, messagesToPage } from '../test/stand-in/cluster-page.ts';
import { answerIn, type PageCall } from '../../webview/testing/page-calls.ts';

const panelOf = (user: User) => user.window.panels.find('kubelab.cluster');
const sends = (user: User, message: PageCall) => user.does(message.type, () => callFromPage(user, message));

test('a part shows its line in the file or the stored object, an image gets a draft, and a link opens at its box', () =>
  withUser({ files: { 'web.yaml': deploymentText('web', 1) } }, async (user) => {
    await user.runs('applyFile', user.uri('web.yaml'));
    await user.has(deploymentText('other', 1));
    const path = ['spec', 'template', 'spec', 'containers', 0, 'image'];
    const lines: string[] = [];
    for (const name of ['web', 'other'])
      await user.does('selects a part', async () => {
        const shown = await showField(user.app, {
          purpose: 'look',
          place: { object: `deployments/default/${name}`, path },
        });
        lines.push(`${shown?.editor.document.uri.scheme} ${shown?.editor.document.getText(shown.range)}`);
      });
    expect(lines).toEqual([expect.stringMatching(/^file .*image: /), expect.stringMatching(/^kubelab.*image: /)]);

    await user.runs('lookInside', { plural: 'nodes', name: 'node-1' });
    expect(panelOf(user)?.received).toContainEqual({ type: 'showBox', box: 'nodes/node-1' });
    await sends(user, { type: 'readBoxScript' });
    await vi.waitFor(() =>
      expect(
        messagesToPage(user)
          .filter((message) => message.type === 'rpc')
          .map(answerIn),
      ).toContainEqual({ result: 'openBoxes()' }),
    );
    await sends(user, { type: 'describeImage', image: 'example.com:5000/shop/api:1.2' });
    expect(await readUserImages()).toMatchObject({
      problems: [],
      images: [{ repository: 'example.com:5000/shop/api', isUnlisted: true }],
    });

    const box = { kind: 'node', name: 'node-1' } as const;
    await sends(user, { type: 'noteBox', address: box });
    await user.answers('Copy Link to Cluster').runs('shareLink');
    await user.answers('Open Link').runs('openLink', /clipboard: (\S+)/.exec(user.transcript)?.[1]);
    expect(panelOf(user)?.received).toContainEqual({ type: 'showBox', box });
  }));

test('a field of an object that kubectl has applied is in the only open file that names it', () =>
  withUser({ files: { 'web.yaml': deploymentText('web', 1), 'copy.yaml': deploymentText('web', 2) } }, async (user) => {
    await user.has(deploymentText('web', 1));
    const place = { object: 'deployments/default/web', path: ['spec', 'replicas'] };
    const shownWith = async (file: string): Promise<string> => {
      await user.opens(file);
      const shown = await user.does('selects a field', () => showField(user.app, { purpose: 'look', place }));
      return `${shown?.editor.document.uri.scheme} ${shown?.editor.document.getText(shown.range)}`;
    };
    expect(await shownWith('web.yaml')).toMatch(/^file .*replicas: 1/);
    expect(await shownWith('copy.yaml')).toMatch(/^kubelab.*replicas: 1/);
    // A file that was applied in another namespace describes another object.
    user.app.namespaces.noteApplied([user.uri('copy.yaml')], 'shop');
    expect(await shownWith('copy.yaml')).toMatch(/^file .*replicas: 1/);
  }));

test("the box of docker's container follows the container that changed last", () =>
  withUser({}, async (user) => {
    await user.runs('openKubelabTerminal');
    const after = async (line: string, timeUs?: number) => {
      await user.types(line);
      await user.waits(15);
      const box = await user.app.lab.call('box', {
        address: { kind: 'container', name: '' },
        ...(timeUs && { timeUs }),
      });
      if (box?.kind !== 'container') throw new Error('no box');
      expect(auditBox(paintBox(box, { width: 500, height: 190, measure: tableMeasure }))).toEqual([]);
      return box;
    };
    expect((await after('true')).container).toBeUndefined();
    const { container, atUs } = await after('docker run -d --name web -p 8080:80 nginx:1.27');
    expect(container).toMatchObject({ image: 'nginx:1.27', ip: '172.17.0.2', ports: [{ outer: 8080, inner: 80 }] });
    expect((await after('docker run -d --name db postgres:17')).container).toMatchObject({
      state: { words: 'exit code 1', tone: 'bad' },
      log: { lines: expect.arrayContaining([expect.stringContaining('superuser password')]) },
    });
    expect((await after('docker rm -f web')).container).toMatchObject({ name: 'web', ip: undefined, log: 'removed' });
    expect((await after('true', atUs)).container).toEqual({ ...container, log: 'past' });
  }));

test.each(['why', 'lookInside'])('during a question, %s says that the answer comes first', (command) =>
  withUser({}, async (user) => {
    hides(user, 'answer');
    await user.runs(command, { plural: 'nodes', name: 'node-1' });
    expect(user.transcript).toContain('Answer the lesson’s question first.');
    expect(panelOf(user)?.received ?? []).not.toContainEqual(
      expect.objectContaining({ type: expect.stringMatching(/^(?:select|showBox)$/) }),
    );
  }),
);

test('a double click on Write changes the file once, and both clicks say so', () =>
  withUser({ files: { 'web.yaml': deploymentText('web', 1) } }, async (user) => {
    await user.opens('web.yaml');
    await user.runs('applyFile', user.uri('web.yaml'));
    const place = { object: 'deployments/default/web', path: ['spec', 'replicas'], container: undefined };
    const click = () => changeFile(user.app, [{ ...place, before: 1, after: 4, written: 4 }], 'write');
    const written = 'Written to web.yaml, but not applied.';
    expect(await user.does('clicks twice', () => Promise.all([click(), click()]))).toEqual([written, written]);
    expect(user.editor.document.getText()).toBe(deploymentText('web', 4));
    await user.replaces('replicas: 4', 'replicas: 1');
    expect(await user.does('clicks again after an undo', click)).toBe(written);
    expect(user.editor.document.getText()).toBe(deploymentText('web', 4));
  }));
