// Lets a test hide what a drill or an open question would hide, without the cost of starting one.
import type { Hidden } from '../../../webview/secrecy-table.ts';
import type { User } from './user.ts';

export function hides(user: User, hidden: Hidden): void {
  user.app.secrecy.hide(hidden);
}
