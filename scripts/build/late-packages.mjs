// Makes a bundle run the code of some packages only when one of their exports is first used.
import { root } from '../lib/paths.mjs';

/**
 * `importer` matches the files that get the package late, and `names` has all that they import. fflate fills a table
 * as it loads. At the top of a bundle, that loop would make V8 optimise the whole bundle, which adds a third to
 * `kubelab check`.
 */
const LATE_PACKAGES = [
  { name: 'fflate/browser', importer: /[\\/]unix[\\/]compress[\\/]/, names: ['Deflate', 'Inflate'] },
  { name: '@noble/curves/nist.js', importer: /[\\/]p256\.ts$/, names: ['p256'] },
];

export const latePackages = {
  name: 'late-packages',
  setup(build) {
    for (const { name, importer: late, names } of LATE_PACKAGES) {
      const filter = new RegExp(`^${name}$`);
      build.onResolve({ filter }, ({ namespace, importer }) => {
        if (namespace === 'late-getters') return { path: name, namespace: 'late-exports' };
        return late.test(importer) ? { path: name, namespace: 'late-getters' } : undefined;
      });
      const getters = names.map((each) => `get ${each}() { return require('${name}').${each}; }`);
      build.onLoad({ filter, namespace: 'late-getters' }, () => ({
        contents: `module.exports = { ${getters.join(', ')} };`,
      }));
      // With this step between, esbuild still drops the rest of the package.
      build.onLoad({ filter, namespace: 'late-exports' }, () => ({
        contents: `export { ${names.join(', ')} } from '${name}';`,
        resolveDir: root,
      }));
    }
  },
};
