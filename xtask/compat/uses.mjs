// Finds unguarded uses of globals and members that a supported browser lacks. The receiver's type identifies a member,
// so one on a value of type `any` is missed. Syntax, options, event names and CSS are not checked.

import { resolve } from 'node:path';

import * as ts from 'typescript/ast';
import { API, ModuleKind, ModuleResolutionKind, ScriptTarget } from 'typescript/sync';

import { isGuarded, unwrapped } from './guards.mjs';
import { browsersWithout, featureAt } from './support.mjs';

/** @import { Checker, Symbol, Type } from 'typescript/sync' */
/** @typedef {{file: string, line: number, api: string, browsers: string[]}} Use */

/** The newest libraries, so that the results of new APIs have types too. */
const OPTIONS = {
  allowJs: true,
  checkJs: true,
  strict: true,
  noEmit: true,
  target: ScriptTarget.ESNext,
  module: ModuleKind.ESNext,
  moduleResolution: ModuleResolutionKind.Bundler,
  types: [],
};

/** TypeScript's names that differ from MDN's. @type {[RegExp, string][]} */
const RENAMED = [
  [/^globalThis$/, 'Window'],
  [/^Readonly(Array|Map|Set)$/, '$1'],
  [/^IteratorObject$/, 'Iterator'],
  [/Constructor$/, ''],
];

/** MDN's names for a type and its base types. @param {Type} type @param {Checker} checker @returns {string[]} */
function ownersOf(type, checker) {
  if (type.isUnionType() || type.isIntersectionType()) return type.getTypes().flatMap((one) => ownersOf(one, checker));
  const apparent = checker.getApparentType(type);
  if (apparent !== type && apparent.isUnionType()) return ownersOf(apparent, checker);
  if (checker.isTupleType(apparent)) return ['Array'];
  const symbol = apparent.getSymbol();
  if (!symbol) return [];
  const declared = checker.getDeclaredTypeOfSymbol(symbol);
  const bases = declared.isClassOrInterface() ? checker.getBaseTypes(declared) : [];
  // The static side of a DOM class is the anonymous type of a variable.
  const holder = symbol.declarations[0]?.resolve()?.parent;
  const named = holder && ts.isVariableDeclaration(holder) ? checker.getSymbolAtLocation(holder.name) : symbol;
  const name = RENAMED.reduce(
    (name, [from, to]) => name.replace(from, to),
    checker.getFullyQualifiedName(named ?? symbol).replace(/^global\./, ''),
  );
  const shared = /^(Big)?(Int|Uint|Float)\d+(Clamped)?Array$/.test(name) ? ['TypedArray'] : [];
  return [name, ...shared, ...bases.flatMap((base) => ownersOf(base, checker))];
}

/** The receiver and the name of `a.b`, `a['b']` or `{b} = a`. @param {ts.Node} node @returns {[ts.Node, string] | undefined} */
function memberIn(node) {
  if (ts.isPropertyAccessExpression(node)) return [node.expression, node.name.text];
  if (ts.isElementAccessExpression(node) && ts.isStringLiteral(node.argumentExpression))
    return [node.expression, node.argumentExpression.text];
  if (ts.isBindingElement(node) && ts.isObjectBindingPattern(node.parent) && !node.initializer && !node.dotDotDotToken)
    return [node.parent, (node.propertyName ?? node.name)?.getText() ?? ''];
  return undefined;
}

/** Whether an identifier reads a variable, rather than naming a member or a declaration. @param {ts.Identifier} node */
const isReference = (node) =>
  ['name', 'propertyName', 'label'].every((role) => Reflect.get(node.parent, role) !== node);

/** @param {string[]} files @returns {Use[]} */
export function unsupportedUses(files) {
  using api = new API();
  const rootFiles = files.map((file) => resolve(file));
  const program = api.createProgram(rootFiles, OPTIONS);
  const { checker } = program.getProject();
  const isOurs = (/** @type {Symbol | undefined} */ symbol) =>
    symbol?.declarations.some(({ path }) => !path.endsWith('.d.ts')) ?? false;

  /** The name that a node uses, and the paths at which MDN may list it. @param {ts.Node} node @returns {[string, string[]] | undefined} */
  function candidates(node) {
    if (ts.isIdentifier(node) && isReference(node) && !isOurs(checker.getSymbolAtLocation(node)))
      return [node.text, [`Window.${node.text}`, node.text]];
    const member = memberIn(node);
    if (!member) return undefined;
    const [receiver, name] = member;
    // A cast to `any` must not hide the receiver, and a cast to an interface may reveal it.
    const types = [receiver, unwrapped(receiver)].map((one) =>
      checker.getNonNullableType(checker.getTypeAtLocation(one)),
    );
    if (types.some((type) => isOurs(type.getProperty(name)))) return undefined;
    const owners = types.flatMap((type) => ownersOf(type, checker));
    const paths = owners.flatMap((owner) => [`${owner}.${name}`, `${owner}.${name}_static`]);
    return [name, owners.includes('Window') ? [...paths, name] : paths];
  }

  /** @type {Use[]} */
  const uses = [];
  /** @param {ts.Node} node */
  function visit(node) {
    // The tree has the types of JSDoc too, which no browser runs.
    if (ts.isTypeNode(node) && !ts.isExpressionWithTypeArguments(node)) return;
    node.forEachChild(visit);
    const [name = '', paths = []] = candidates(node) ?? [];
    const path = paths.find(featureAt);
    const feature = path && featureAt(path);
    const browsers = feature ? browsersWithout(feature) : [];
    if (!path || browsers.length === 0 || isGuarded(node, name)) return;
    // A test of the interface is enough where all of it is missing.
    const [owner] = path.split('.');
    const withoutOwner = browsersWithout(featureAt(owner) ?? {});
    if (browsers.every((browser) => withoutOwner.includes(browser)) && isGuarded(node, owner)) return;
    const source = node.getSourceFile();
    const line = source.getLineAndCharacterOfPosition(node.getStart()).line + 1;
    uses.push({ file: source.fileName, line, api: path.replace(/_static$/, ''), browsers });
  }
  for (const file of rootFiles) visit(/** @type {ts.SourceFile} */ (program.getSourceFile(file)));
  return uses;
}
