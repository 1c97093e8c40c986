/** What Node.js 20 lacks of ES2024, which is the limit of the type checker, and what 22.0 lacks of `URL`. A bundle of its own. */
import 'core-js/es/array-buffer/detached.js';
import 'core-js/es/array-buffer/transfer.js';
import 'core-js/es/array-buffer/transfer-to-fixed-length.js';
import 'core-js/es/map/group-by.js';
import 'core-js/es/object/group-by.js';
import 'core-js/es/promise/with-resolvers.js';
import 'core-js/stable/url/parse.js';
