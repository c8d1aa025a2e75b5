// Tests the debugger of the cluster through the Debug Adapter Protocol: its session, breakpoints, call stack and steps.
import type { DebugProtocol } from '@vscode/debugprotocol';
import { expect, test } from 'vitest';
import { deploymentText } from '../test/manifests.ts';
import { finish } from '../test/stand-in/clock.ts';
import { scenariosIn, withUser } from '../test/stand-in/scenario.ts';
import type { User } from '../test/stand-in/user.ts';
import { FunctionBreakpoint, Location, Range, SourceBreakpoint, type Uri } from '../test/stand-in/values.ts';

const scenario = scenariosIn(import.meta.dirname);
const web = deploymentText('web', 1);
const files = { 'web.yaml': `# The shop\n${web}`, 'notes.yaml': 'colour: red\n' };
const webRow = 'object::deployments/default/web';

async function ask<Body>(user: User, command: string, args?: object): Promise<Body> {
  return (await finish(user.window.debugger.send<Body>(command, args))).body;
}

function presses(user: User, command: string, args?: object): Promise<unknown> {
  return user.does(`sends ${command}`, () => user.window.debugger.request(command, args));
}

async function seesStack(user: User, range: object = {}): Promise<readonly DebugProtocol.StackFrame[]> {
  const { stackFrames, totalFrames } = await ask<DebugProtocol.StackTraceResponse['body']>(user, 'stackTrace', range);
  const lines = stackFrames.map(
    ({ id, name, source, line, column }) => `${id} ${name} · ${source?.path}:${line}:${column} ${source?.origin ?? ''}`,
  );
  user.sees(`call stack of ${totalFrames}`, ...lines);
  return stackFrames;
}

/** Shows the variables of all scopes, and the children of those with these names. */
async function seesVariables(user: User, frameId: number, opened: readonly string[] = []): Promise<void> {
  const linesOf = async (variablesReference: number, indent: string): Promise<readonly string[]> => {
    const lines: string[] = [];
    for (const each of (await ask<DebugProtocol.VariablesResponse['body']>(user, 'variables', { variablesReference }))
      .variables) {
      lines.push(`${indent}${each.variablesReference === 0 ? ' ' : '+'} ${each.name}: ${each.value}`);
      if (opened.includes(each.name)) lines.push(...(await linesOf(each.variablesReference, `${indent}  `)));
    }
    return lines;
  };
  for (const { name, expensive, variablesReference } of (
    await ask<DebugProtocol.ScopesResponse['body']>(user, 'scopes', { frameId })
  ).scopes)
    user.sees(
      `frame ${frameId}, ${name}${expensive ? ' (expensive)' : ''}`,
      ...(await linesOf(variablesReference, '')),
    );
}

/** Shows the title of the frame's source, and the line that the frame points at. */
async function seesSource(user: User, frame: DebugProtocol.StackFrame | undefined): Promise<void> {
  const { content, mimeType } = await ask<DebugProtocol.SourceResponse['body']>(user, 'source', {
    sourceReference: frame?.source?.sourceReference,
  });
  const lines = content.split('\n');
  user.sees(`source in ${mimeType}`, lines[0], lines[(frame?.line ?? 1) - 1]);
}

function lineBreakpoint(uri: Uri, line: number, { isEnabled = true, condition = '' } = {}): SourceBreakpoint {
  return new SourceBreakpoint(new Location(uri, new Range(line - 1, 0, line - 1, 0)), isEnabled, condition);
}

function adds(user: User, what: string, ...breakpoints: (SourceBreakpoint | FunctionBreakpoint)[]): Promise<unknown> {
  return user.does(`adds ${what}`, () => user.window.debug.addBreakpoints(breakpoints));
}

scenario(
  'session',
  'a session follows the pause of the cluster, and leaves the cluster running',
  { hasCluster: false },
  async (user) => {
    await user.does('presses F5', () => user.window.debugger.start('kubelab'));
    await user.does('presses F5 again', () => user.window.debugger.start('kubelab', { name: 'Second' }));
    await user.runs('debugCluster');
    for (const command of ['threads', 'evaluate', 'restartFrame', 'launch', 'setExceptionBreakpoints'])
      await presses(user, command, {});
    for (const command of ['stackTrace', 'scopes', 'variables', 'source']) await presses(user, command, {});
    await presses(user, 'pause');
    await user.waits(1);
    await presses(user, 'continue');
    await user.runs('pause');
    await user.does('stops debugging', () => user.window.debugger.stop());
    expect([user.app.lab.state?.paused, user.app.debug.isAttached]).toEqual([false, false]);
    await user.runs('pause');
    await user.runs('debugCluster');
    await user.runs('stop');
  },
);

scenario(
  'line-breakpoints',
  'a breakpoint on a line pauses at the write of its field, and shows the causes',
  { files },
  async (user) => {
    await user.opens('web.yaml');
    const uri = user.uri('web.yaml');
    await adds(
      user,
      'breakpoints on the comment and on replicas',
      lineBreakpoint(uri, 1),
      lineBreakpoint(uri, 7, { condition: ' == 2' }),
    );
    await user.runs('applyFile');
    await user.replaces('replicas: 1', 'replicas: 2');
    await user.begins('applyFile');
    await seesStack(user);
    await seesVariables(user, 1, ['spec']);
    await presses(user, 'next');
    const frames = await seesStack(user);
    await seesStack(user, { startFrame: 1, levels: 1 });
    await seesStack(user, { startFrame: 2 });
    for (const frame of frames) await seesSource(user, frame);
    for (const frameId of [1, 2, frames.length + 1]) await seesVariables(user, frameId, ['ownerReferences', 'status']);
    await presses(user, 'stepIn');
    await seesSource(user, frames[0]);
    for (const command of ['stepOut', 'stepBack', 'reverseContinue', 'reverseContinue']) {
      await presses(user, command);
      await seesStack(user, { levels: 1 });
    }
    await user.does('removes the breakpoints', () =>
      user.window.debug.removeBreakpoints(user.window.debug.breakpoints),
    );
    await presses(user, 'continue');
  },
);

scenario(
  'typed-breakpoints',
  'typed breakpoints pause the cluster, survive a reset and end with the session',
  {},
  async (user) => {
    await user.runs('addBreakpoint', 'change pod/web-* status.phase = Running');
    await user.runs('addBreakpoint', 'change pod/web-* status.phase = Running');
    await user.runs('addBreakpoint', 'when it rains');
    await adds(user, 'a wrong one', new FunctionBreakpoint('change'));
    await adds(user, 'one with a condition', new FunctionBreakpoint('change deployment/web spec.replicas', true, '5'));
    await user.runs('reset');
    await user.has(web);
    const [first] = await seesStack(user, { levels: 2 });
    await seesSource(user, first);
    await seesVariables(user, 1, ['status', 'containerStatuses']);
    await user.does('stops debugging', () => user.window.debugger.stop());
    await user.has(deploymentText('web', 5));
    expect(user.app.lab.state?.paused).toBe(false);
  },
);

scenario(
  'gutter',
  'only an enabled breakpoint in the active manifest of a running cluster starts a session',
  { files },
  async (user) => {
    const [uri, notes] = [user.uri('web.yaml'), user.uri('notes.yaml')];
    await adds(user, 'one without an editor', lineBreakpoint(user.uri('gone.yaml'), 2));
    await user.opens('notes.yaml');
    await adds(user, 'one in a file that is no manifest', lineBreakpoint(notes, 1));
    await user.opens('web.yaml');
    await adds(user, 'a disabled one', lineBreakpoint(uri, 7, { isEnabled: false }));
    await user.quietly(() => user.runs('applyFile'));
    expect(user.app.debug.isAttached).toBe(false);
    user.window.isTrusted = false;
    await adds(user, 'one in an untrusted folder', lineBreakpoint(uri, 6));
    user.window.isTrusted = true;
    await adds(user, 'one in another file', lineBreakpoint(notes, 2));
    await user.runs('stop');
    await adds(user, 'one without a cluster', lineBreakpoint(uri, 4));
    await user.quietly(() => user.runs('start'));
    await user.runs('applyFile');
    await user.runs('editObject', webRow);
    await adds(
      user,
      'one in an object of the cluster',
      lineBreakpoint(user.editor.document.uri, user.rangeOf('replicas').start.line + 1),
    );
  },
);

scenario('questions', 'Add a Breakpoint builds the text of a breakpoint from the answers', {}, async (user) => {
  await user.has(web);
  await user.quietly(() => user.runs('debugCluster'));
  const asks = async (answers: readonly string[], ...args: readonly unknown[]): Promise<void> => {
    await user.answers(...answers).runs('addBreakpoint', ...args);
    await user.quietly(() => user.does('', () => user.window.debug.removeBreakpoints(user.window.debug.breakpoints)));
  };
  await asks([]);
  await asks(['An event occurs', 'BackOff']);
  await asks(['An event occurs', '  ']);
  await asks(['An object', 'web', 'It changes']);
  await asks(['An object']);
  await asks(['A component', 'kube-scheduler']);
  await asks(['A component']);
  await asks(['Type', 'stop now', 'event Pulled']);
  await asks(['fields changes', 'spec.replicas'], webRow);
  await asks(['gets a value', ' spec.paused ', 'true'], webRow);
  await asks(['gets a value', 'spec.replicas'], webRow);
  await asks(['gets a value'], webRow);
  await asks(['gets an event', '*'], { plural: 'deployments', namespace: 'default', name: 'web' });
  await asks([], 'component:kube-scheduler');
  await asks([], { plural: 'components', namespace: 'kubelet', name: 'node-1' });
});

scenario('run-back', 'Run Back pauses at the write that gave a field its value', { files }, async (user) => {
  await user.has(web);
  await user.has(deploymentText('web', 2, 'nginx:1.28'));
  await user.runs('runBack', user.uri('web.yaml'));
  await user.runs('runBack');
  await user.runs('runBack', webRow);
  await user.opens('web.yaml');
  await user.runs('runBack', user.uri('web.yaml'));
  user.movesCursorTo('image:');
  await user.runs('runBack');
  await seesSource(user, (await seesStack(user))[0]);
  await user.quietly(() => user.does('', () => user.window.debugger.stop()));
  user.window.isTrusted = false;
  await user.answers('metadata.name').runs('runBack', webRow);
  expect([user.app.lab.state?.paused, user.app.debug.isAttached]).toEqual([true, false]);
});

test('breakpoints and F5 are offered for manifests, but not for other YAML', () =>
  withUser({ files, hasCluster: false }, async (user) => {
    for (const [file, isOffered] of [
      ['notes.yaml', false],
      ['web.yaml', true],
    ] as const) {
      await user.opens(file);
      await user.waits(1);
      await user.does('presses F5', () => user.window.debugger.start('kubelab'));
      expect(['kubelab.hasManifests', 'kubelab.active'].map((key) => user.window.context.has(key))).toEqual([
        isOffered,
        isOffered,
      ]);
    }
  }));
