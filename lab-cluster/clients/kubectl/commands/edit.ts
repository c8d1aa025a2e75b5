// `kubectl edit`: opens objects in the user's editor and sends the changes. After an error it opens the file again,
// with the reasons.
// Models kubectl/pkg/cmd/util/editor.
import { createPrinter, kyamlFormat } from '../print/printer.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { toBytes } from '../../../unix/bytes.ts';
import { asSent, fileFlags, findObjects, type Target } from '../cli/builder.ts';
import { defineCommand } from '../cli/command.ts';
import type { Context } from '../cli/context.ts';
import { caught, fail, failIfAny, KubectlError } from '../cli/errors.ts';
import { readText, writeText } from '../cli/files.ts';
import type { CommandLine } from '../cli/flags.ts';
import { objectsOfFile } from '../cli/manifest-files.ts';
import { mergePatchBetween } from '../json-merge-patch.ts';
import { hasGoType, qualified } from '../resources.ts';
import { threeWayPatch } from '../three-way-patch.ts';
import { isMap, type JsonMap, sortedJson, valueAt } from '../values.ts';
import { runEditor, temporaryPath } from '../write/temporary-files.ts';
import {
  createWriter,
  managerFlag,
  recordFlag,
  saveConfigFlag,
  subpath,
  validateFlag,
  type Writer,
} from '../write/writer.ts';

const HEADER = `# Please edit the object below. Lines beginning with a '#' will be ignored,
# and an empty file will abort the edit. If an error occurs while saving this file will be
# reopened with the relevant failures.
#
`;

const editFlags = {
  ...fileFlags,
  ...managerFlag,
  ...validateFlag,
  ...saveConfigFlag,
  ...recordFlag,
  output: {
    type: 'string',
    short: 'o',
    values: ['yaml', 'json'],
    help: 'The format of the file: yaml or json.',
    since: [
      'KyamlByDefault',
      { values: ['yaml', 'kyaml', 'json'], help: 'The format of the file: yaml, kyaml or json.' },
    ],
  },
  'output-patch': { type: 'boolean', help: 'Print the patch.' },
  subresource: { type: 'string', values: ['status', 'scale', 'resize'], help: 'Edit this subresource of the object.' },
} as const;

type EditFlags = CommandLine<typeof editFlags>['flags'];

interface Edited {
  readonly target: Target;
  /** As the file showed it first. */
  readonly original: JsonMap;
}

export const edit = defineCommand({
  name: 'edit',
  summary: 'Edit a resource on the server',
  usage: '(RESOURCE/NAME | -f FILENAME)',
  example: 'kubectl edit deployment web\nKUBE_EDITOR=nano kubectl edit service/web',
  completes: 'objects',
  flags: editFlags,
  *run(ctx, line) {
    const { args, flags } = line;
    if (!['', 'yaml', 'json', ...kyamlFormat(ctx)].includes(flags.output))
      fail("the flag 'output' must be one of yaml|json");
    const writer = yield* createWriter(ctx, line, 'kubectl-edit');
    const { targets, errors } = yield* findObjects(ctx, { ...flags, args, listsByDefault: true });
    failIfAny(errors);
    if (targets.length === 0) fail('edit cancelled, no objects found');
    const edits: Edited[] = [];
    for (const target of targets) {
      const object =
        flags.subresource === ''
          ? target.object
          : yield* ctx.request({ method: 'GET', path: subpath(target, flags.subresource) });
      edits.push({
        target,
        original: asSent({ ...object, metadata: { ...object.metadata, managedFields: undefined } }),
      });
    }
    const path = temporaryPath(ctx.process, 'kubectl-edit-', flags.output === 'json' ? '.json' : '.yaml');
    try {
      yield* editUntilSaved(writer, edits, path, flags);
      ctx.process.files.remove(toBytes(path));
    } catch (error) {
      const isKept = caught(error).printed === undefined && ctx.process.files.facts(toBytes(path)).ok;
      if (isKept) yield* ctx.complain(`A copy of your changes has been stored to "${path}"\n`);
      throw error;
    }
  },
});

function* editUntilSaved(writer: Writer, edits: readonly Edited[], path: string, flags: EditFlags): Task<void> {
  const { ctx } = writer;
  const originals = edits.map(({ original }) => original);
  const shown = (originals.length === 1 && originals[0]) || {
    apiVersion: 'v1',
    items: originals,
    kind: 'List',
    metadata: {},
  };
  const first = createPrinter(ctx, { output: flags.output || 'yaml' })(shown);
  let [text, reasons] = [first, ''];
  for (;;) {
    writeText(ctx.process, path, flags.output === 'json' ? text : `${HEADER}${reasons}${text}`);
    yield* runEditor(ctx, path);
    // Only the comments at the top are removed: further down, such a line can be a part of a text.
    const saved = readText(ctx.process, path).replace(/^(?:[ \t]*#.*\r?(?:\n|$))*/, '');
    const objects = objectsOfFile({ source: 'edited-file', text: saved });
    if (reasons !== '' && saved === text) fail('Edit cancelled, no valid changes were saved.');
    if (objects.length === 0) return yield* ctx.complain('Edit cancelled, saved file was empty.\n');
    if (sortedJson(objects) === sortedJson(originals)) return yield* ctx.complain('Edit cancelled, no changes made.\n');
    [text, reasons] = [saved, yield* save(writer, edits, objects, { ...flags, path })];
    if (reasons === '') return;
  }
}

/** Returns the comments that tell the user what to correct, or nothing if all objects were saved. */
function* save(
  writer: Writer,
  edits: readonly Edited[],
  objects: readonly (JsonMap | KubectlError)[],
  options: EditFlags & { readonly path: string },
): Task<string> {
  const { ctx } = writer;
  const broken = objects.find((object) => object instanceof KubectlError);
  if (broken !== undefined && edits[0] !== undefined)
    return yield* reject(ctx, edits[0].target, [
      `<nil>: Invalid value: "The edited file failed validation": ${broken.message}`,
    ]);
  let reasons = '';
  for (const object of objects as readonly JsonMap[]) {
    const { target, original } = originalOf(edits, object);
    const [isStrategic, edited] = [hasGoType(target.object), writer.annotated(object)];
    const patch = isStrategic
      ? threeWayPatch(String(original['kind']), original, edited, original)
      : mergePatchBetween(original, edited);
    if (Object.keys(patch).length === 0) {
      yield* writer.report(object, 'skipped');
      continue;
    }
    if ('apiVersion' in patch || 'kind' in patch || (isMap(patch['metadata']) && 'name' in patch['metadata']))
      fail('At least one of apiVersion, kind and name was changed');
    if (options['output-patch']) yield* ctx.print(`Patch: ${sortedJson(patch)}\n`);
    try {
      yield* writer.report(
        yield* writer.patch(target, isStrategic ? 'strategic-merge' : 'merge', patch, options.subresource),
        'edited',
      );
    } catch (thrown) {
      const { status, message } = caught(thrown);
      if (status?.reason !== 'Invalid')
        throw finalError(target, status?.code === 404 ? undefined : message, options.path);
      reasons += yield* reject(
        ctx,
        target,
        (status.details?.causes ?? []).map((cause) => `${cause.field}: ${cause.message}`),
      );
    }
  }
  return reasons;
}

function originalOf(edits: readonly Edited[], object: JsonMap): Edited {
  const uid = valueAt(object, ['metadata', 'uid']);
  const found = edits.find(({ original }) => valueAt(original, ['metadata', 'uid']) === uid);
  return found ?? fail(`no original object found for ${sortedJson(object)}: metadata.uid must stay as it is`);
}

function nameOf({ resource, name }: Target): string {
  return `${qualified(resource.plural, resource)} "${name}"`;
}

function* reject(ctx: Context, target: Target, causes: readonly string[]): Task<string> {
  yield* ctx.complain(`error: ${nameOf(target)} is invalid\n`);
  const lines = causes.map((cause) => `# * ${cause.replaceAll('\n', '\n# ')}\n`);
  return `# ${nameOf(target)} was not valid${causes.length > 0 ? ':' : ''}\n${lines.join('')}#\n`;
}

/** The error after which the editor does not open again. `message` is undefined if the object has been deleted. */
function finalError(target: Target, message: string | undefined, path: string): KubectlError {
  const text =
    message === undefined
      ? `could not be found on the server\nThe edits you made on deleted resources have been saved to "${path}"`
      : `could not be patched: ${message}\nYou can run \`kubectl replace -f ${path}\` to try this update again.`;
  return new KubectlError(text, { printed: `error: ${nameOf(target)} ${text}` });
}
