// The styles of the tab around an application's page.
import '../theme/tokens.ts';
import { addStyles } from '../theme/styles.ts';
import styles from './styles.css' with { type: 'text' };

addStyles(styles);
