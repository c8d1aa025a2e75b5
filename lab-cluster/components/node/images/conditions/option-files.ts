// Reads the options that a pod gives its server in mounted files, in the format of MySQL's my.cnf.
import type { MountFacts } from './condition-types.ts';

const SERVER_SECTIONS: readonly string[] = ['[mysqld]', '[server]'];

/** As they would be written on the command line. */
export function optionsInFiles(
  mounts: readonly MountFacts[],
  isOptionFile: (path: string) => boolean,
): readonly string[] {
  return mounts.flatMap((mount) =>
    mount.filePaths().flatMap((path) => (isOptionFile(path) ? optionsIn(mount.read(path) ?? '') : [])),
  );
}

function optionsIn(text: string): readonly string[] {
  const options: string[] = [];
  let section = '';
  for (const written of text.split('\n')) {
    const line = written.replace(/#.*/, '').trim();
    if (line.startsWith('[')) section = line;
    else if (SERVER_SECTIONS.includes(section) && /^\w/.test(line)) options.push(`--${line.replace(/\s*=\s*/, '=')}`);
  }
  return options;
}
