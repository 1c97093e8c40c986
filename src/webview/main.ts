import { setTranslations } from '../base/localize.ts';
import type { DatabaseAsks } from '../storage/analysis/database-screen.ts';
import { databaseScreen } from './database-screen.ts';
import { Host } from './host.ts';
import type { WalAsks } from '../storage/analysis/wal-screen.ts';
import { WalScreen } from './wal-screen.ts';

/** `data-screen` in the page selects the screen, which is created after the translations arrive. */
const screens = {
	database: () => {
		const host = new Host<DatabaseAsks>();
		host.ready(words => {
			setTranslations(words);
			void databaseScreen(host, document.body);
		});
	},
	wal: () => {
		const host = new Host<WalAsks>();
		host.ready(words => {
			setTranslations(words);
			new WalScreen(host, document.body).show();
		});
	},
};

const name = document.body.dataset['screen'];
Object.entries(screens).forEach(([screen, start]) => {
	if (screen === name) {
		start();
	}
});
