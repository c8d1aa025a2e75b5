// Finds the script of package.json that an image starts, so that the model can tell where a development server listens.
import { valueAt } from '../../../api/shared/schema/field-path.ts';
import { cleanPath } from '../../../components/node/images/conditions/start-paths.ts';
import type { ImageDefinition } from '../../../components/node/images/image-definition.ts';
import type { ContextFiles } from './project-order.ts';

const RUNNER =
  /^(?:(?:\S*\/)?docker-entrypoint\.sh )?(?:(?:\/bin\/)?sh -c )?(?:npm|yarn|pnpm) (?:run )?([\w:-]+)(?: --(?= ))?( [^&|;]*)?$/;
const SERVER_SETTINGS = /\/(?:vite[\w.-]*\.[cm]?[jt]s|angular\.json)$/;

/**
 * With the further arguments of the command. Undefined if a file of settings may choose another host, because no source
 * is analysed.
 */
export function packageScript(
  command: readonly string[],
  { files, workingDir = '/' }: ImageDefinition,
  context: ContextFiles,
): string | undefined {
  const [, name, rest = ''] = RUNNER.exec(command.join(' ')) ?? [];
  if (name === undefined) return undefined;
  const settings = [...context.contents.keys(), ...context.unread].filter((path) => SERVER_SETTINGS.test(path));
  if (settings.some((path) => /\bhost\b/.test(context.contents.get(path) ?? 'host'))) return undefined;
  try {
    const script = valueAt(JSON.parse(files[cleanPath(`${workingDir}/package.json`)] ?? '{}'), ['scripts', name]);
    return typeof script === 'string' ? script + rest : undefined;
  } catch {
    // npm reports a damaged package.json during the build, which is not judged.
    return undefined;
  }
}
