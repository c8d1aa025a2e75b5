// A container runs a file from a ConfigMap or Secret volume: the file must be there, and must be a program.
import { nearestName } from '../../../../api/shared/names/nearest-name.ts';
import type { Path } from '../../../../api/shared/schema/field-path.ts';
import { listed } from '../../../../base/text/phrases.ts';
import { safe } from '../../../../base/text/repair-harm.ts';
import { defineWording } from '../../finding.ts';
import type { Finding } from '../../model-types.ts';
import { defineRule } from '../../rule.ts';
import { baseName, type CommandLine, commandLinesOf, effectOf, mayAddPrograms } from '../reading/command-lines.ts';
import { type ImageFacts, imageOf, isBaseSystem } from '../reading/image-facts.ts';
import {
  absolutePath,
  filesOf,
  type Mount,
  mountAt,
  mountsOf,
  type ProjectedFile,
  sourceName,
} from '../reading/mounts.ts';
import { forContainers } from '../reading/pod-rule.ts';

const INTERPRETERS = /^(?:(?:ba|a|da)?sh|python[\d.]*|node|ruby|perl|php|dotnet|source|\.)$/;
const EXECUTE = 0o111;

const causes = defineWording({
  fileMissing: (evidence: {
    mount: Mount;
    key: string;
    files: ReadonlyMap<string, ProjectedFile>;
    near: string | undefined;
  }) => {
    const { mount, key, files, near } = evidence;
    return {
      because: `${sourceName(mount)} replaces the folder ${mount.at}, and has no file ${key}; it has ${listed([...files.keys()]) || 'none'}`,
      repair: safe(
        near === undefined ? 'Mount single files with subPath, or use another folder' : `Run ${mount.at}/${near}`,
      ),
    };
  },
  notExecutable: ({
    file,
    mount,
    hasOwnMode,
    modePath,
  }: {
    file: string;
    mount: Mount;
    hasOwnMode: boolean;
    modePath: Path;
  }) => ({
    because: `${file} comes from ${sourceName(mount)} without execute permission, so it fails with "permission denied"`,
    repair: hasOwnMode
      ? safe('Set the mode of its item to 0755')
      : { ...safe('Set defaultMode: 0755 in the volume'), edits: [{ op: 'set', path: modePath, value: 0o755 }] },
  }),
  noInterpreter: ({ lacksBash, file, image }: { lacksBash: boolean; file: string; image: ImageFacts }) => ({
    because: lacksBash
      ? `${file} asks for bash in its first line, and the image ${image.name} has none`
      : `${file} does not begin with #!, so it fails with "exec format error"`,
    repair: safe('Begin the script with #!/bin/sh'),
  }),
});

export const mountedProgram = defineRule<Finding>(
  forContainers(function* (placed, workload, around) {
    const mounts = mountsOf(placed, workload);
    if (mounts.length === 0) return;
    const image = imageOf(placed.container, around);
    for (const line of commandLinesOf(placed)) {
      if (!line.hasProgram && line.shell === undefined && !isBaseSystem(image)) continue;
      const path = (line.shell?.operands[0] ?? line.words[0])?.path ?? placed.path;
      for (const { file, isExecuted } of programsOf(line, placed.container.workingDir)) {
        const mount = mountAt(file, mounts);
        const source = mount?.volume?.configMap ?? mount?.volume?.secret;
        if (mount === undefined || source === undefined || mount.mount.subPathExpr) continue;
        const key = absolutePath(`${mount.mount.subPath ?? ''}${file.slice(mount.at.length)}`).slice(1);
        const files = filesOf(mount, workload, around);
        const found = files?.get(key);
        const effect = effectOf(line);
        if (key === '' || (mount.hasSubPath && files !== undefined && found === undefined)) continue;
        // Node adds the ending itself.
        if (!isExecuted && files?.has(`${key}.js`) === true) continue;
        if (files !== undefined && found === undefined) {
          const near = nearestName(key, [...files.keys()]);
          yield { name: 'mount-hides-files', ...effect, path, ...causes.fileMissing({ mount, key, files, near }) };
        } else if (isExecuted && ((found?.mode ?? source.defaultMode ?? 0) & EXECUTE) === 0) {
          const modePath = [
            ...mount.volumePath,
            mount.volume?.configMap === undefined ? 'secret' : 'configMap',
            'defaultMode',
          ];
          const hasOwnMode = source.items?.some(({ mode }) => mode !== undefined) === true;
          yield {
            name: 'script-not-executable',
            ...effect,
            path,
            ...causes.notExecutable({ file, mount, hasOwnMode, modePath }),
          };
        } else if (isExecuted && found?.text !== undefined) {
          const lacksBash =
            !mayAddPrograms(line) &&
            /^#!\S*(?:\/| )bash|^#!\S*env bash/.test(found.text) &&
            /^(?:busybox|alpine|curlimages\/curl)$/.test(image.name);
          // A shell runs a file without #! itself.
          if (!lacksBash && (found.text.startsWith('#!') || line.shell !== undefined)) continue;
          yield { name: 'script-not-executable', ...effect, path, ...causes.noInterpreter({ lacksBash, file, image }) };
        } else continue;
        break;
      }
    }
  }),
);

/** The files that the line executes, or gives to an interpreter. */
function programsOf(
  line: CommandLine,
  workingDir: string | undefined,
): readonly { readonly file: string; readonly isExecuted: boolean }[] {
  const { statements = [] } = line;
  const from = statements.some(({ words }) => words[0] === 'cd') ? undefined : workingDir;
  return statements.flatMap(({ words: [program = '', ...rest], isGuarded, isConditional }) => {
    const isInterpreted = INTERPRETERS.test(baseName(program)) || (baseName(program) === 'java' && rest[0] === '-jar');
    const file = isInterpreted ? (rest[rest[0] === '-jar' ? 1 : 0] ?? '') : program;
    const isPath = file.startsWith('/') || (from !== undefined && (isInterpreted || file.includes('/')));
    if (isGuarded || isConditional || !isPath || !/^[\w./][\w./-]*$/.test(file) || file.includes('..')) return [];
    return [{ file: absolutePath(file, from), isExecuted: !isInterpreted }];
  });
}
