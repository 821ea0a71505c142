<script setup lang="ts">
import { navigate, path } from '../../router/router'
import { tableAddress } from './address'

/** The former addresses of the search and of what was handed over lead to the table. */
navigate(tableAddress(path.value.includes('handed') ? { handed_over: true, sort: 'due' } : {}), 'replaceState')
</script>

<template>
  <div />
</template>
