// Serves VS Code as static files, as vscode.dev does. No server stands behind the window, so an extension can run only
// in a web worker.
import { readdirSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import path from 'node:path';
import { codeServerEntry } from './code-server-install.mjs';
import { installVsix, makeProfile, removeProfile } from './code-server.mjs';
import { vsixFile } from './paths.mjs';
import { quietSettings } from './settings.mjs';

const vscodeFolder = path.join(codeServerEntry, '../../../lib/vscode');
const WORKBENCH = 'out/vs/code/browser/workbench/workbench';
const TYPES = {
  '.html': 'text/html',
  '.js': 'text/javascript',
  '.css': 'text/css',
  '.svg': 'image/svg+xml',
  '.wasm': 'application/wasm',
};

/** Calls `act` with the address of a window that has the extension of the .vsix, and an empty virtual workspace. */
export async function withVscodeWeb({ isLean }, act) {
  const profile = makeProfile();
  const server = createServer();
  try {
    await installVsix(profile, vsixFile, { isLean });
    const installed = readdirSync(profile.extensions).find((name) => name.startsWith('kubelab.'));
    const folders = { vscode: vscodeFolder, extension: path.join(profile.extensions, installed) };
    await new Promise((resolve) => server.listen(0, '127.0.0.1', () => resolve(undefined)));
    const authority = `127.0.0.1:${/** @type {import('node:net').AddressInfo} */ (server.address()).port}`;
    server.on('request', (request, response) => {
      const { pathname } = new URL(request.url, `http://${authority}`);
      const type = TYPES[pathname === '/' ? '.html' : path.extname(pathname)] ?? 'application/octet-stream';
      (pathname === '/' ? startPage(authority) : fileAt(pathname, folders)).then(
        (body) => response.writeHead(200, { 'content-type': type, 'cache-control': 'max-age=3600' }).end(body),
        () => response.writeHead(404).end(),
      );
    });
    return await act(`http://${authority}/`);
  } finally {
    server.close().closeAllConnections();
    removeProfile(profile);
  }
}

async function fileAt(pathname, folders) {
  const [, folder, ...names] = path.posix.normalize(decodeURIComponent(pathname)).split('/');
  const bytes = await readFile(path.join(folders[folder], ...names));
  return pathname.endsWith(`${WORKBENCH}.js`) ? withoutServer(bytes.toString()) : bytes;
}

/** code-server changes VS Code so that it connects to its server, and keeps the user's data there. This undoes both. */
function withoutServer(workbench) {
  return workbench
    .replace(',remoteAuthority:location.host', '')
    .replace(/(\.file\(this\.userDataPath\)\.with\({scheme:)[\w$]+\.vscodeRemote/, '$1"vscode-userdata"');
}

async function startPage(authority) {
  const configuration = {
    folderUri: { scheme: 'tmp', path: '/' },
    additionalBuiltinExtensions: [{ scheme: 'http', authority, path: '/extension' }],
    webviewEndpoint: `http://${authority}/vscode/out/vs/workbench/contrib/webview/browser/pre`,
    userDataPath: '/',
    isEnabledFileDownloads: true,
    isEnabledFileUploads: true,
    isEnabledCoderGettingStarted: false,
    configurationDefaults: quietSettings,
    productConfiguration: { extensionsGallery: null, enableTelemetry: false },
  };
  const values = {
    WORKBENCH_WEB_CONFIGURATION: JSON.stringify(configuration).replaceAll('"', '&quot;'),
    WORKBENCH_WEB_BASE_URL: '/vscode',
    WORKBENCH_NLS_FALLBACK_URL: '/vscode/out/nls.messages.js',
  };
  const template = await readFile(path.join(vscodeFolder, `${WORKBENCH}.html`), 'utf8');
  return template.replace(/{{(\w+)}}/g, (_, name) => values[name] ?? '');
}
