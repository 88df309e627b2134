export default function (config) {
  config.addPassthroughCopy({ static: '/' });
  config.ignores.add('static/**');
}
