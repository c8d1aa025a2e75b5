// Carries out what the page of the cluster view asks of the extension.
import { host } from '#host';
import { parseRef } from '../../lab-cluster/clients/kubectl/resources.ts';
import type { ExtensionApi, ExtensionCommands, ExtensionQueries } from '../../webview/extension-api.ts';
import type { App } from '../app.ts';
import { shippedPath } from '../host/places.ts';
import { textOf } from '../lab/errors.ts';
import { showError } from '../notifications.ts';
import { writeAnalogy } from '../settings.ts';
import { vscode } from '../vscode.ts';
import { objectCommands } from './page-permissions.ts';

/** Here a command may return a promise, so that its error can be shown. */
type Commands = { [Name in keyof ExtensionCommands]: (...given: Parameters<ExtensionCommands[Name]>) => unknown };

export function createPageApi(app: App): ExtensionApi {
  const guarded = (command: (given: never) => unknown) => (given: never) =>
    void app.clusterView.actions.run(() => command(given)).catch((error: unknown) => showError(textOf(error)));
  const commands = Object.entries(commandsOf(app)).map(([name, command]) => [name, guarded(command)]);
  return { ...queriesOf(app), ...(Object.fromEntries(commands) as ExtensionCommands) };
}

function queriesOf(app: App): ExtensionQueries {
  return {
    call: (call) => app.clusterView.relay.call(call),
    readBoxScript: () => host.files.readText(shippedPath(app.extension, 'dist/webview/boxes.js')),
    readTriedFile: ({ uri }) => app.clusterView.triedFiles.read(uri),
    findLine: ({ place }) => app.appliedFiles.places.lineOf(place),
    async changeFile({ changes, operation }) {
      try {
        return await (await import('../inside/change-file.ts')).changeFile(app, changes, operation);
      } catch (error) {
        return operation === 'find' ? '' : textOf(error);
      }
    },
  };
}

function commandsOf(app: App): Commands {
  const { shown, empty, films, memory } = app.clusterView;
  return {
    noteWindow: ({ widthPx }) => app.columns.noteWindowWidth(widthPx),
    noteSelection: (picked) => app.selection.takeFromView(picked),
    endLine: (line) => app.selection.endLine(line),
    noteStep: ({ step }) => app.selection.markStep(step),
    remember: ({ field, value }) => memory.keep(field, value),
    noteBox: ({ address }) => (shown.box = address),
    noteReplay: ({ isPlaying }) => (shown.isReplaying = isPlaying),

    openYaml: ({ object, timeUs }) => openYaml(app, object, timeUs),
    openSource: async (line) => app.appliedFiles.open(line, await app.columns.forFiles()),
    showField: (wish) => app.selection.showField(wish),
    showLine: ({ uri, number }) => app.selection.showLine(uri, number),
    openRejected: () => app.rejections.open(),
    openSample: () => run('openSample'),
    openLesson: () => run('openLessonText'),
    openManual: ({ place }) => run('openManual', place),
    describeImage: async ({ image }) => (await import('../inside/describe-image.ts')).describeImage(app, image),

    startCluster: () => run('start'),
    applyFirst: () => empty.apply(),
    applyAgain: () => app.rejections.applyAgain(),
    actOnDraft: ({ action }) => app.drafts.act(action),
    enter: ({ object, command, entrance }) =>
      objectCommands.has(command) && run(command, parseRef(object), ...(entrance === undefined ? [] : [entrance])),
    remedy: ({ remedy }) => run('repair', remedy),
    addPart: async ({ part }) => (await import('../inside/add-part.ts')).addPart(app, part),
    applyFault: ({ wish }) => run('applyFault', wish),
    repairFault: ({ id }) => run('repairFault', id),
    showFaultReport: ({ id }) => run('showFaultReport', id),

    resultAction: ({ action }) => app.results.follow(action),
    filmWish: ({ wish }) => films.take(wish),
    answerLesson: ({ choice }) => app.course.load().lesson.act({ type: 'answer', choice }),
    undo: () => run('undo'),
    redo: () => run('redo'),
    showBookmarks: () => run('showBookmarks'),
    savePicture: ({ pictures }) => run('savePicture', pictures),
    copy: ({ text }) => vscode.env.clipboard.writeText(text),
    setAnalogy: ({ analogy }) => writeAnalogy(vscode.workspace.getConfiguration(), analogy),
  };
}

function run(command: string, ...args: readonly unknown[]): Thenable<unknown> {
  return vscode.commands.executeCommand(`kubelab.${command}`, ...args);
}

async function openYaml({ lab, documents }: App, object: string, timeUs: number | undefined): Promise<void> {
  const ref = parseRef(object);
  if (ref === undefined) return;
  const past = timeUs === undefined ? undefined : await lab.call('reach', { timeUs });
  await documents.openYaml(ref, past?.nearest.revision);
}
