<script setup lang="ts">
import { navigate, path } from '../../router/router'
import { caseTableUrl } from './address'

/** Redirects the former search and hand-over pages to the table. */
navigate(caseTableUrl(path.value.includes('handed') ? { handed_over: true, sort: 'due' } : {}), 'replaceState')
</script>

<template>
  <div />
</template>
