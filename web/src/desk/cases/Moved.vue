<script setup lang="ts">
import { navigate, path } from '../../router/router'
import { tableAddress } from './address'

/** Redirects the former search and hand-over pages to the table. */
navigate(tableAddress(path.value.includes('handed') ? { handed_over: true, sort: 'due' } : {}), 'replaceState')
</script>

<template>
  <div />
</template>
