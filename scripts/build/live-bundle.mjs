// A bundle that esbuild keeps in memory between builds. It knows which files it was made from.
import path from 'node:path';
import { context } from 'esbuild';

/** `options` need `metafile` and `absWorkingDir`. */
export async function createLiveBundle(options) {
  const builder = await context(options);
  /** @type {Set<string> | undefined} */
  let files;
  return {
    /** After an error, any file may bring the repair. */
    dependsOn: (file) => files?.has(file) ?? true,
    /** Returns the metafile, or throws esbuild's error. */
    async rebuild() {
      files = undefined;
      const { metafile } = await builder.rebuild();
      const sources = Object.keys(metafile.inputs).map((name) =>
        path.resolve(options.absWorkingDir, name.replace(/\?.*/, '')),
      );
      const imports = Object.values(metafile.outputs).flatMap((output) => output.imports);
      files = new Set([...sources, ...imports.map(({ path: name }) => path.resolve(options.outfile, '..', name))]);
      return metafile;
    },
    dispose: () => builder.dispose(),
  };
}
