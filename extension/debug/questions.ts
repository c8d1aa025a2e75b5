// Asks the user for a breakpoint to add, or for a field whose write the cluster runs back to.
import { vscode } from '../vscode.ts';
import { type ObjectRef, refText } from '../../lab-cluster/clients/kubectl/resources.ts';
import { isMap } from '../../lab-cluster/clients/kubectl/values.ts';
import type { LineField } from '../../lab-cluster/manifests/validation/assist/field-of-line.ts';
import type { App } from '../app.ts';
import { objectTarget, pickObject } from '../commands/targets.ts';
import { parseNodeId } from '../explorer/tree-node.ts';

const title = 'Add a breakpoint';
const reasons = [
  'Scheduled',
  'FailedScheduling',
  'Pulling',
  'Started',
  'Failed',
  'BackOff',
  'Unhealthy',
  'Killing',
  'ScalingReplicaSet',
];

/** `argument`: a row of the explorer, an object or component of the picture, or the text of a breakpoint. */
export async function addBreakpoint(app: App, argument: unknown): Promise<void> {
  const text = await askBreakpoint(app, argument);
  if (text === undefined) return;
  const isSame = (breakpoint: vscode.Breakpoint): boolean =>
    breakpoint instanceof vscode.FunctionBreakpoint && breakpoint.functionName === text;
  const problem = await app.lab.call('checkBreakpoint', { text });
  if (problem !== '') throw new Error(problem);
  // The same breakpoint may be there, but disabled.
  vscode.debug.removeBreakpoints(vscode.debug.breakpoints.filter(isSame));
  vscode.debug.addBreakpoints([new vscode.FunctionBreakpoint(text)]);
  if ((await app.debug.attach()) !== undefined)
    vscode.window.setStatusBarMessage(`$(debug-breakpoint-function) Pauses at: ${text}`, 8000);
}

/** `argument`: the URI of the active editor, for the field at its cursor, or an object. */
export async function runBack(app: App, argument: unknown): Promise<void> {
  const found = argument === undefined || argument instanceof vscode.Uri ? await fieldAtCursor(app) : '';
  if (typeof found === 'string' && argument instanceof vscode.Uri) throw new Error(found);
  const target = typeof found === 'string' ? await askField(app, argument) : found;
  if (target === undefined) return;
  const move = (): Promise<unknown> => app.lab.call('runBack', target);
  const session = vscode.workspace.isTrusted ? await app.debug.attach() : undefined;
  await vscode.window.withProgress({ location: vscode.ProgressLocation.Window, title: 'Running back' }, () =>
    session === undefined ? move() : session.show(move, target.field),
  );
}

async function fieldAtCursor({ reader, namespace }: App): Promise<LineField | string> {
  const editor = vscode.window.activeTextEditor;
  if (editor === undefined || !editor.document.languageId.endsWith('yaml')) return 'No manifest is open.';
  return reader.call('fieldOfLine', { text: editor.document.getText(), line: editor.selection.active.line, namespace });
}

async function askField(app: App, argument: unknown): Promise<LineField | undefined> {
  const question = 'Run back to the write of a field';
  const ref = await objectTarget(app, argument, question);
  const field = ref && (await pickField(app, refText(ref), question));
  return ref === undefined || field === undefined ? undefined : { object: refText(ref), field };
}

async function askBreakpoint(app: App, argument: unknown): Promise<string | undefined> {
  const node = typeof argument === 'string' ? parseNodeId(argument) : undefined;
  if (node?.type === 'component') return `write ${node.name}`;
  if (typeof argument === 'string' && node === undefined) return argument;
  if (isMap(argument) && argument['plural'] === 'components')
    return `write ${refText(argument as unknown as ObjectRef).replace('components/', '')}`;
  if (argument !== undefined) return askAbout(app, await objectTarget(app, argument, title));
  const choices = [
    {
      label: 'An event occurs',
      detail: 'For example FailedScheduling or BackOff, for any object',
      ask: () => askEvent(''),
    },
    { label: 'An object or one of its fields changes', ask: async () => askAbout(app, await pickObject(app, title)) },
    { label: 'A component writes', detail: 'For example the scheduler or a controller', ask: () => askComponent(app) },
    { label: 'Type the breakpoint…', detail: 'Works for objects that do not exist yet, too', ask: () => askText(app) },
  ];
  return (await vscode.window.showQuickPick(choices, { title, placeHolder: 'Pause the cluster when…' }))?.ask();
}

async function askAbout(app: App, ref: ObjectRef | undefined): Promise<string | undefined> {
  if (ref === undefined) return undefined;
  const object = refText(ref);
  const askChange = async (asksValue: boolean): Promise<string | undefined> => {
    const field = await pickField(app, object, title);
    if (field === undefined || !asksValue) return field && `change ${object} ${field}`;
    const value = await vscode.window.showInputBox({ title, prompt: `The new value of ${field}. * matches any text` });
    return value === undefined ? undefined : `change ${object} ${field} = ${value}`;
  };
  const choices = [
    { label: 'It changes', ask: () => `change ${object}` },
    { label: 'One of its fields changes', ask: () => askChange(false) },
    { label: 'One of its fields gets a value', ask: () => askChange(true) },
    { label: 'It gets an event', ask: () => askEvent(object) },
  ];
  return (
    await vscode.window.showQuickPick(choices, {
      title: `${title} for ${ref.name}`,
      placeHolder: 'Pause the cluster when…',
    })
  )?.ask();
}

async function askEvent(object: string): Promise<string | undefined> {
  const items = [{ label: '*', description: 'any reason' }, ...reasons.map((label) => ({ label }))];
  const reason = await pickOrType(items, title, 'Choose or type an event reason');
  return reason && `event ${reason} ${object}`.trimEnd();
}

async function askComponent(app: App): Promise<string | undefined> {
  const { components } = await app.lab.call('breakpointChoices', { object: '' });
  const name = await vscode.window.showQuickPick([...components], { title, placeHolder: 'Which component?' });
  return name && `write ${name}`;
}

async function askText({ lab }: App): Promise<string | undefined> {
  const prompt =
    'For example: change pod/web-* status.phase = Running, event BackOff pod/web-*, or write kube-scheduler';
  return vscode.window.showInputBox({ title, prompt, validateInput: (text) => lab.call('checkBreakpoint', { text }) });
}

async function pickField(app: App, object: string, question: string): Promise<string | undefined> {
  const { fields } = await app.lab.call('breakpointChoices', { object });
  const items = fields.map(({ path, value }) => ({ label: path, description: value }));
  return pickOrType(items, question, 'Choose a field, or type its path');
}

/** Returns the typed text if no item matches it. */
function pickOrType(
  items: readonly vscode.QuickPickItem[],
  question: string,
  placeholder: string,
): Promise<string | undefined> {
  const pick = Object.assign(vscode.window.createQuickPick(), { items, title: question, placeholder });
  return new Promise((resolve) => {
    pick.onDidAccept(() => {
      resolve(pick.selectedItems[0]?.label ?? (pick.value.trim() || undefined));
      pick.hide();
    });
    pick.onDidHide(() => {
      resolve(undefined);
      pick.dispose();
    });
    pick.show();
  });
}
