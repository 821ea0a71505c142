<script setup lang="ts">
import { navigate } from '../../router/router'

/** Redirects old bookmarks to the service counter's page (the "window"). */
navigate('/desk/window', 'replaceState')
</script>

<template>
  <div />
</template>
