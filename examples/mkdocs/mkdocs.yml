site_name: With MkDocs
theme: { name: mkdocs, highlightjs: false }
markdown_extensions:
  - pymdownx.snippets:
      base_path: !relative $config_dir/figures
      check_paths: true
