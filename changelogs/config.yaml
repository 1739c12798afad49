---
title: Holdfast
title_format: "{title}"
changelog_filename_template: ../CHANGELOG.md
changelog_filename_version_depth: 0
changes_file: changelog.yaml
changes_format: combined
keep_fragments: false
mention_ancestor: true
new_plugins_after_name: removed_features
notesdir: fragments
output_formats: [md]
prelude_section_name: release_summary
prelude_section_title: Summary
sanitize_changelog: true
sections:
  - [major_changes, Major changes]
  - [minor_changes, Minor changes]
  - [breaking_changes, Breaking changes]
  - [deprecated_features, Deprecated features]
  - [removed_features, Removed features]
  - [security_fixes, Security fixes]
  - [bugfixes, Bug fixes]
  - [known_issues, Known issues]
trivial_section_name: trivial
ignore_other_fragment_extensions: true
vcs: auto
