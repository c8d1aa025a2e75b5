// Builds large parts of the lab into files of their own, which Node loads when they are first needed. Such a file takes all other modules
// from the program that loads it, so that their state exists only once.
import path from 'node:path';
import { root } from './paths.mjs';

const UNIX_PROGRAMS = 'unix/(archive|compress|digest|servers|shell|text|tools)';

export const lazyBundles = [
  lazyBundle({
    what: 'The shell and tools of containers',
    entry: 'lab-cluster/unix/programs.ts',
    file: 'unix/programs.cjs',
    loaderFile: /[\\/]unix[\\/]load-programs\.ts$/,
    names: { load: 'loadPrograms', exported: 'programs' },
    ownModules: new RegExp(`^lab-cluster/${UNIX_PROGRAMS}/|^unbash$`),
  }),
  lazyBundle({
    what: 'The simulated computer and its kubectl',
    entry: 'lab-cluster/computer/computers.ts',
    file: 'computer/computers.cjs',
    loaderFile: /[\\/]computer[\\/]load-computer\.ts$/,
    names: { load: 'loadComputer', exported: 'computers' },
    // Some of these are in another file, too. None of them has state.
    ownModules: new RegExp(`^lab-cluster/(computer|kubectl|cluster-commands|${UNIX_PROGRAMS})/|^yaml$`),
  }),
  lazyBundle({
    what: 'The API of etcd',
    entry: 'lab-cluster/etcd-api/etcd-api.ts',
    file: 'etcd/api.cjs',
    loaderFile: /[\\/]etcd-api[\\/]load-etcd-api\.ts$/,
    names: { load: 'loadEtcdApi', exported: 'etcdApi' },
    ownModules: new RegExp(`^lab-cluster/(etcd-api|${UNIX_PROGRAMS})/`),
  }),
  lazyBundle({
    what: 'The controller of Gateways',
    entry: 'lab-cluster/network/gateway/program.ts',
    file: 'gateway/controller.cjs',
    loaderFile: /[\\/]gateway[\\/]load-controller\.ts$/,
    names: { load: 'loadGatewayController', exported: 'runGatewayController' },
    ownModules: /^lab-cluster\/(network|unix\/servers)\/gateway\//,
  }),
  lazyBundle({
    what: 'gRPC',
    entry: 'lab-cluster/serve/etcd/ports.ts',
    file: 'serve/grpc.cjs',
    loaderFile: /[\\/]serve[\\/]etcd[\\/]load-ports\.ts$/,
    names: { load: 'loadEtcdPorts', exported: 'EtcdPorts' },
    ownModules: /./,
    // gRPC loads it only for its own statistics, which are switched off.
    external: ['@grpc/proto-loader'],
    isOnlyForCommand: true,
  }),
  lazyBundle({
    what: 'The reader of image files',
    entry: 'lab-cluster/node/images/image-file.ts',
    file: 'extension/image-reader.cjs',
    loaderFile: /[\\/]lab[\\/]load-image-reader\.ts$/,
    names: { load: 'loadImageReader', exported: 'readImageText' },
    ownModules: /./,
  }),
  lazyBundle({
    what: 'The describer of objects',
    entry: 'lab-cluster/kubectl/describe/describe.ts',
    file: 'extension/describer.cjs',
    loaderFile: /[\\/]kube[\\/]load-describer\.ts$/,
    names: { load: 'loadDescriber', exported: 'describeObject' },
    ownModules: /./,
  }),
];

/** `options` build the file, which exports a function that gets the shared modules. `loader` is a plugin for the programs that load it. */
function lazyBundle(part) {
  const { entry, file, loaderFile, ownModules, external = [], isOnlyForCommand = false } = part;
  /** Known when the file is built: paths, and names of packages. */
  const shared = new Set();
  const sharedModules = {
    name: 'shared-modules',
    setup(build) {
      build.onResolve({ filter: /./ }, ({ path: name, resolveDir, kind }) => {
        const module = name.startsWith('.') ? path.relative(root, path.join(resolveDir, name)).replaceAll(path.sep, '/') : name;
        if (kind === 'entry-point' || ownModules.test(module) || module.includes('node_modules/')) return undefined;
        shared.add(module);
        return { path: module, namespace: 'shared' };
      });
      build.onLoad({ filter: /./, namespace: 'shared' }, (module) => ({
        contents: `module.exports = shared[${JSON.stringify(module.path)}];`,
      }));
    },
  };
  const loader = {
    name: `loads ${file}`,
    setup(build) {
      build.onResolve({ filter: /\.cjs$/ }, ({ path: name }) => (name === `../${file}` ? { path: name, external: true } : undefined));
      build.onLoad({ filter: loaderFile }, ({ path: name }) => ({
        contents: loaderCode(part, [...shared]),
        resolveDir: path.dirname(name),
      }));
    },
  };
  const options = {
    banner: { js: 'module.exports = (shared) => { const module = { exports: {} };' },
    footer: { js: 'return module.exports; };' },
    plugins: [sharedModules],
    external,
  };
  return { entry, file, options, loader, shipped: !isOnlyForCommand };
}

function fromRoot(module) {
  return module.includes('/') ? path.join(root, module) : module;
}

function loaderCode({ what, file, names }, modules) {
  const imports = modules.map((module, i) => `import * as module${i} from ${JSON.stringify(fromRoot(module))};`);
  const entries = modules.map((module, i) => `${JSON.stringify(module)}: module${i}`);
  return `${imports.join('\n')}
let loaded;
export function ${names.load}() {
  if (loaded === undefined) {
    let load;
    try {
      load = require('../${file}');
    } catch (error) {
      throw new Error('${what} cannot be loaded. Install kubelab again. ' + error.message);
    }
    loaded = load({ ${entries.join(', ')} }).${names.exported};
  }
  return loaded;
}`;
}
