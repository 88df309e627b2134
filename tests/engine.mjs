// The engine of the site in Node: the very module that `cargo xtask build` has put into `www/pkg`.

import { readFileSync } from "node:fs";

import { initSync } from "../www/pkg/copartition.js";
import { initSync as initReader } from "../www/pkg/reader.js";

export { Reader } from "../www/pkg/reader.js";
export * from "../www/pkg/copartition.js";

initSync({ module: readFileSync(new URL("../www/pkg/copartition_bg.wasm", import.meta.url)) });
initReader({ module: readFileSync(new URL("../www/pkg/reader_bg.wasm", import.meta.url)) });
