// An esbuild plugin: a file that imports from a module of re-exports gets only those that it names.
// Otherwise esbuild parses the whole lab for each bundle that needs one constant of it, and then drops the rest.
import { readFileSync } from 'node:fs';
import path from 'node:path';

const RE_EXPORT = /^export \{([^}]*)\} from '[^']+';/gm;
const NAMED_IMPORT = /^(?:import|export) (type )?\{([^}]*)\} from '[^']*\/index\.ts'/gm;

/**
 * `index` is the path of an index.ts whose modules have no side effects.
 * @returns {import('esbuild').Plugin}
 */
export function narrowIndex(index) {
  return {
    name: 'narrow-index',
    setup(build) {
      build.onResolve({ filter: /^\.(.*)\/index\.ts$/, namespace: 'file' }, ({ path: name, importer, resolveDir }) => {
        if (path.join(resolveDir, name) !== index) return undefined;
        const text = readFileSync(importer, 'utf8');
        const imports = [...text.matchAll(NAMED_IMPORT)];
        // Another form, such as `import * as`, may use any name.
        if (imports.length !== text.split("/index.ts'").length - 1) return undefined;
        const names = imports.flatMap(([, isType, list]) => (isType ? [] : valueNames(list)));
        return { path: index, suffix: `?${names.join(',')}`, sideEffects: false };
      });
      build.onLoad({ filter: /[\\/]index\.ts$/ }, ({ suffix }) => {
        if (suffix === '') return undefined;
        const wanted = suffix.slice(1).split(',');
        const keepWanted = (line, list) => (valueNames(list).some((name) => wanted.includes(name)) ? line : '');
        return { contents: readFileSync(index, 'utf8').replace(RE_EXPORT, keepWanted), loader: 'ts' };
      });
    },
  };
}

/** `a as b` counts with both names. */
function valueNames(list) {
  return list.replace(/\btype [^,]+|\bas\b/g, '').match(/[\w$]+/g) ?? [];
}
