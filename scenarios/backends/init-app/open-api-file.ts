/** Finds an OpenAPI document among the files of a project, by its content. */
import type { Project } from '../../programs/project/project.ts';

const maxFiles = 500;
const version = /(?:^|[{,])\s{0,9}["']?(?:openapi|swagger)["']?[ \t]*:\s*["']?[23]/m;
const paths = /\bpaths["']?[ \t]*:/;

export function findOpenApiFile(project: Project): string | undefined {
  return project.files
    .filter((path) => /\.(ya?ml|json)$/.test(path) && !/test|fixture/.test(path))
    .slice(0, maxFiles)
    .find((path) => {
      const text = project.peek(path);
      return version.test(text) && paths.test(text);
    });
}
