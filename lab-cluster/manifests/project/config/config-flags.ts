// The flags that the config of a project holds for a command. Without a config, it loads none of the reader's code.
import type { SourceFiles } from '../../../clients/rendering/rendering.ts';
import { loadProject } from '../load-project.ts';
import { CONFIG_FILE, rootOf } from '../project-root.ts';
import type { ProjectRequest } from '../project-types.ts';

/** Words for the command line, without the flags that it has already. The reader reports the errors of the config. */
export function configFlags(
  command: string,
  given: readonly string[],
  request: ProjectRequest,
  files: SourceFiles,
): readonly string[] {
  const root = rootOf(request, files);
  if (files.text(`${root}/${CONFIG_FILE}`) === undefined) return [];
  return Object.entries(loadProject().readConfig(root, files).config.flags?.[command] ?? {}).flatMap(
    ([name, value]) => {
      if (given.some((word) => word.split('=')[0] === `--${name}`) || value === false || String(value) === '')
        return [];
      return value === true ? `--${name}` : `--${name}=${String(value)}`;
    },
  );
}
