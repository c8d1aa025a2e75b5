// The Uri of VS Code's API, on VS Code's own class. The page's files are looked up by their exact path, so here `file`
// and `joinPath` resolve `..` and drop a last slash, which VS Code leaves to the disk.
import { URI } from 'vscode-uri';
import { cleanPath } from '../../../lab-cluster/base/text/clean-path.ts';

export class Uri extends URI {
  static override file(path: string): Uri {
    return Uri.joinPath(URI.file(path));
  }

  static joinPath(base: Uri, ...names: string[]): Uri {
    return base.with({ path: cleanPath([base.path, ...names].join('/')) });
  }

  /** The package creates the instances, from a subclass of its own. */
  static override [Symbol.hasInstance](value: unknown): value is Uri {
    return value instanceof URI;
  }
}
